// The controls and notices above the editor: task, language, Open file, and where the code came from.
import { html, nothing, type TemplateResult } from 'lit';
import { type CodeLanguage, codeLanguageIds, codeLanguages } from '../../../core/code-language.ts';
import type { Passes } from '../../../ui/exercise/code-passes.ts';
import type { Menu } from '../../../ui/shell/picker.ts';
import { segments } from '../../../ui/shell/segments.ts';
import { isScored, scoredTasks, type TaskName, taskNames } from '../tasks.ts';
import type { CodeWords } from '../words.en.ts';
import type { Workspace } from '../workspace.ts';
import type { EditingWords } from './words.en.ts';

export interface View {
  workspace: Workspace;
  passes: Passes;
  /** Whether this copy of the lab has the Python runtime. */
  hasPython: boolean;
  words: CodeWords;
  editing: EditingWords;
}

export function taskMenu({ workspace, passes, words, editing }: View, isOnPlatform: boolean): Menu {
  const entries = (isOnPlatform && isScored(workspace.task) ? scoredTasks : taskNames).map((id) => {
    const pass = passes.best(id);
    return {
      id,
      title: words.tasks[id].title,
      status: pass && `${pass === 'own' ? '✓ ' : ''}(${editing.passes[pass]})`,
    };
  });
  return { kind: 'exercise', entries, current: workspace.task, open: (task) => workspace.open({ task: task as TaskName }) };
}

function fileButton({ workspace, editing }: View): TemplateResult {
  const show = (event: Event) => ((event.currentTarget as Element).nextElementSibling as HTMLElement).click();
  const open = (event: Event) => {
    const input = event.target as HTMLInputElement;
    if (input.files?.length) void workspace.openFiles([...input.files]);
    // Selecting the same file again must fire another event.
    input.value = '';
  };
  return html`<button data-action="open" @click=${show}>${editing.openFile}</button><input type="file" multiple hidden @change=${open} />`;
}

export function choices(picker: unknown, view: View): TemplateResult {
  const { workspace, editing, hasPython } = view;
  // A link can bring Python code, and the learner needs a way back from it.
  const hasChoice = hasPython || workspace.language === 'python';
  const segment = (language: CodeLanguage) => ({
    label: codeLanguages[language].name,
    isOn: language === workspace.language,
    select: () => workspace.chooseLanguage(language),
  });
  return html`<div class="code-choices">${picker}${hasChoice ? segments('radio', editing.language, codeLanguageIds.map(segment)) : nothing}${fileButton(view)}</div>`;
}

function sharedNotice(source: string, { workspace, words }: View): TemplateResult {
  const back = () => {
    workspace.open({ task: workspace.task });
    workspace.editor.focus();
  };
  const adopt = () => {
    workspace.chooseLanguage(workspace.language);
    workspace.replaceDraft(source);
    workspace.editor.focus();
  };
  return html`<div class="shared buttons">
    <p>${words.shared.notice}</p>
    <button @click=${back}>${words.shared.back}</button><button @click=${adopt}>${words.shared.adopt}</button>
  </div>`;
}

export function notices(view: View): TemplateResult {
  const { editing, workspace } = view;
  const { notice, shared } = workspace;
  const { name } = codeLanguages[workspace.language];
  const text =
    notice && html`<p>${editing.notices[notice.kind](name)} ${notice.hasReplacedDraft ? editing.undoRestores(name) : nothing}</p>`;
  // A live region must exist before its text does.
  return html`${shared === undefined ? nothing : sharedNotice(shared, view)}<div class="code-notice" aria-live="polite">${text}</div>`;
}
