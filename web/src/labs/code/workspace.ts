// Which code is in the editor: a task's draft in one language, or shared code. Pasted and opened code goes to its language's draft.

import type { CodeLanguage } from '../../core/code-language.ts';
import { readSource } from '../../core/source-file.ts';
import type { CodeClient } from './code-client.ts';
import { Drafts, watchDrafts } from './drafts.ts';
import { CodeEditor, type Paste } from './editor.ts';
import type { CodeLink } from './link.ts';
import { isTask, starterOf, type TaskName } from './tasks.ts';

/** What happened to the code that the learner brought. */
export type Notice =
  { kind: 'switched' | 'moved' | 'opened'; hasReplacedDraft: boolean } | { kind: 'unrelated' | 'unreadable'; hasReplacedDraft?: never };

interface WorkspaceHost {
  lab: Element;
  learner(): string | undefined;
  /** For a learner who has not chosen a language. */
  defaultLanguage(): CodeLanguage;
  recognize: CodeClient['recognize'];
  /** Another document is in the editor. */
  onOpen(link: string): void;
  onChange(): void;
  onSubmit(): void;
}

/** Python accepts this import only at the start of a file. */
const FUTURE = /^from __future__ import [\w, ]+\n/gm;

function joined(first: string, second: string): string {
  const both = `${first}\n${second}`;
  return second.search(FUTURE) < 0 ? both : [...new Set(both.match(FUTURE)), both.replace(FUTURE, '')].join('');
}

export class Workspace {
  task: TaskName = 'state-machine';
  language: CodeLanguage = 'javascript';
  /** Code from a link. It is read-only, and is never saved unless the learner asks. */
  shared: string | undefined;
  notice: Notice | undefined;
  /** Set while a paste is being recognized, which may change the language. */
  pendingPaste: Promise<void> | undefined;
  editor!: CodeEditor;

  readonly #host: WorkspaceHost;
  #connection = new AbortController();

  constructor(host: WorkspaceHost) {
    this.#host = host;
  }

  get drafts(): Drafts {
    return new Drafts(this.#host.learner());
  }

  get preferredLanguage(): CodeLanguage {
    return this.drafts.language ?? this.#host.defaultLanguage();
  }

  get starter(): string {
    return starterOf(this.task, this.language);
  }

  /** Creates the editor. Runs again when the lab is moved. */
  connect(root: ShadowRoot): void {
    if (!this.editor) this.language = this.preferredLanguage;
    this.editor = new CodeEditor({
      root,
      attributes: { 'aria-labelledby': 'editor-label', 'aria-describedby': 'editor-help' },
      onSubmit: this.#host.onSubmit,
      onChange: (source) => {
        if (this.shared === undefined) this.#save(source);
        this.#host.onChange();
      },
      onPaste: (paste) => {
        const pending = this.#routePaste(paste).finally(() => {
          if (this.pendingPaste === pending) this.pendingPaste = undefined;
        });
        this.pendingPaste = pending;
      },
    });
    this.#load();
    this.#connection = new AbortController();
    watchDrafts(() => this.#followDraft(), this.#connection.signal);
  }

  disconnect(): void {
    this.#connection.abort();
    this.editor.destroy();
  }

  /** Shared code has a language of its own, which ends with it. */
  open({ task, language, source }: CodeLink, link: string = task): void {
    this.task = task;
    this.language = language ?? (this.shared === undefined ? this.language : this.preferredLanguage);
    this.shared = source;
    this.notice = undefined;
    this.#load();
    this.#host.onOpen(link);
  }

  chooseLanguage(language: CodeLanguage): void {
    this.#prefer(language);
    this.open({ task: this.task, language });
  }

  /** Replaces the draft as one step that can be undone. Returns whether it had any of the learner's work. */
  replaceDraft(source: string): boolean {
    const previous = this.editor.source;
    this.notice = undefined;
    if (source.replaceAll('\r\n', '\n') === previous) return false;
    this.editor.replace(source);
    this.#save(this.editor.source, previous);
    return previous !== this.starter;
  }

  /** Opens a file as the draft of the task and language that it names, or else of the current ones. A state machine can bring its tests. */
  async openFiles(files: File[]): Promise<void> {
    const parts = [];
    for (const file of files) {
      const content = await readSource(file);
      if ('problem' in content) return this.#notify({ kind: 'unreadable' });
      const { task: defined } = await this.#host.recognize(undefined, content.source);
      parts.push({ ...content, ...(await this.#host.recognize(file.name, content.source)), isMachine: defined === 'state-machine' });
    }
    const machines = parts.filter((it) => it.isMachine);
    const [main, ...tests] = [...machines, ...parts.filter((it) => !it.isMachine)];
    const belongTogether = machines.length === 1 && parts.every((it) => it.language === 'python');
    if (!main || (tests.length > 0 && !belongTogether)) return this.#notify({ kind: 'unrelated' });
    const { task, language } = main;
    this.open({ task: task && isTask(task) ? task : this.task, language: language ?? this.language });
    this.#notify({ kind: 'opened', hasReplacedDraft: this.replaceDraft(tests.reduce((all, it) => joined(all, it.source), main.source)) });
  }

  /** For code that did not parse: if it is in the other language, opens it there and returns true. */
  async correctLanguage(): Promise<boolean> {
    const { source } = this.editor;
    const { language } = await this.#host.recognize(undefined, source);
    if (!language || language === this.language || source !== this.editor.source) return false;
    if (this.shared === undefined) this.#moveTo(language, source);
    else this.open({ task: this.task, language, source });
    return true;
  }

  /** A few pasted lines stay where they are: only a whole program replaces another draft. */
  async #routePaste({ text, isWholeDocument, revert }: Paste): Promise<void> {
    const { source } = this.editor;
    const { language, task, definesHandler } = await this.#host.recognize(undefined, text);
    const isProgram = isWholeDocument || task || definesHandler;
    const movesTo = task === 'inbox-sql' && (await this.#belongsToSql(text)) ? task : undefined;
    if (!isProgram || !language || (language === this.language && !movesTo) || source !== this.editor.source) return;
    revert();
    this.#save(this.editor.source);
    this.#moveTo(language, text, movesTo);
  }

  /** The open exercise counts as a file's name does, so a handler leaves it only if it can be for nothing but SQL. */
  async #belongsToSql(source: string): Promise<boolean> {
    if (this.task === 'inbox-sql') return false;
    const name = this.task === 'state-machine' ? undefined : this.task;
    return (await this.#host.recognize(name, source)).task === 'inbox-sql';
  }

  #moveTo(language: CodeLanguage, source: string, task?: TaskName): void {
    this.#prefer(language);
    this.open({ task: task ?? this.task, language });
    this.#notify({ kind: task ? 'moved' : 'switched', hasReplacedDraft: this.replaceDraft(source) });
  }

  /** A default that the learner only accepted is not stored, because it would override the `code-language` of other pages. */
  #prefer(language: CodeLanguage): void {
    if (language !== this.preferredLanguage) this.drafts.rememberLanguage(language);
  }

  #notify(notice: Notice): void {
    this.notice = notice;
    this.#host.onChange();
  }

  #save(source: string, previous?: string): void {
    this.drafts.write(this.#host.lab, this.task, this.language, { source, previous });
    // A link can set the language. Work in it must be there after a reload.
    this.#prefer(this.language);
  }

  /** Every editor of a draft shows its latest text, so that none saves an older one over it. */
  #followDraft(): void {
    const { task, language, drafts, editor } = this;
    const { source } = drafts.read(task, language);
    if (this.shared !== undefined || source === editor.source) return;
    // Undo must not bring back a draft that was erased for the next student, so that one is loaded without a history.
    if (drafts.has(task, language)) editor.follow(source);
    else this.#load();
    this.#host.onChange();
  }

  #load(): void {
    const { task, language, shared } = this;
    const draft = shared === undefined ? this.drafts.read(task, language) : { source: shared };
    this.editor.open({
      ...draft,
      name: `${shared === undefined ? task : 'shared'} ${language}`,
      language,
      isReadOnly: shared !== undefined,
    });
    // In Python, the class of the record comes before the first gate and fills the editor.
    if (language === 'python') this.editor.reveal('def receive_cycle');
    this.#host.onChange();
  }
}
