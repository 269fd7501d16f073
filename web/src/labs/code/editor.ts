// The code editor: CodeMirror with highlighting, a marked line, and one undo history per document.
import { defaultKeymap, history, historyKeymap, indentWithTab, isolateHistory, undo, undoDepth } from '@codemirror/commands';
import { typescriptLanguage } from '@codemirror/lang-javascript';
import { pythonLanguage } from '@codemirror/lang-python';
import { bracketMatching, indentOnInput, indentUnit, syntaxHighlighting } from '@codemirror/language';
import { EditorState, type Extension, StateEffect, StateField, Transaction } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, highlightSpecialChars, keymap, lineNumbers, type ViewUpdate } from '@codemirror/view';
import { classHighlighter } from '@lezer/highlight';
import type { CodeLanguage } from '../../core/code-language.ts';
import type { Draft } from './drafts.ts';

const theme = EditorView.theme({
  '&': { height: '100%', background: 'var(--card)', border: '1.5px solid var(--line-strong)', borderRadius: '10px', overflow: 'hidden' },
  '&.cm-focused': { outline: '3px solid var(--focus)' },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.55' },
  '.cm-content': { caretColor: 'var(--ink)' },
  '.cm-line': { paddingLeft: 'calc(4ch + 6px)', textIndent: '-4ch' },
  // A wrapped line must not look like the end of a block.
  '[data-language=python] .cm-line': { paddingLeft: 'calc(10ch + 6px)', textIndent: '-10ch' },
  '.cm-gutters': { color: 'var(--ink-soft)', background: 'var(--page)', borderColor: 'var(--line)' },
  '.cm-marked': { background: 'var(--held-soft)', outline: '1px solid var(--held)', outlineOffset: '-1px' },
  '.tok-keyword': { color: 'var(--hand)' },
  '.tok-string, .tok-string2': { color: 'var(--pass)' },
  '.tok-number, .tok-bool': { color: 'var(--held-ink)' },
  '.tok-definition': { color: 'var(--focus)' },
  '.tok-comment': { color: 'var(--ink-soft)' },
});

const setMark = StateEffect.define<DecorationSet>();

/** An edit removes the mark, which describes the code as it was checked. */
const markedLine = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (mark, { effects, docChanged }) => effects.find((effect) => effect.is(setMark))?.value ?? (docChanged ? Decoration.none : mark),
  provide: (field) => EditorView.decorations.from(field),
});

const replacement = (state: EditorState, insert: string): Transaction =>
  state.update({ changes: { from: 0, to: state.doc.length, insert }, annotations: isolateHistory.of('full'), scrollIntoView: true });

/** One change from `before` to `after` that leaves their common start and end alone, and so a cursor there too. */
function difference(before: string, after: string): { from: number; to: number; insert: string } {
  const shorter = Math.min(before.length, after.length);
  let start = 0;
  while (start < shorter && before[start] === after[start]) start += 1;
  let end = 0;
  while (start + end < shorter && before.at(-1 - end) === after.at(-1 - end)) end += 1;
  return { from: start, to: before.length - end, insert: after.slice(start, after.length - end) };
}

/** When typing replaces a selection, Chromium keeps its colour with an inline style, which violates the CSP. */
const typeOverSelection = EditorView.domEventHandlers({
  beforeinput({ inputType, data, cancelable }, view) {
    const { state } = view;
    if (inputType !== 'insertText' || !data || !cancelable || state.readOnly || state.selection.main.empty) return false;
    view.dispatch(state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
    return true;
  },
});

const HOUR_MILLISECONDS = 3_600_000;

/** Tab indents once the learner has clicked or typed. Before that, and after Escape, it moves the focus. */
const tabIndents = [
  keymap.of([indentWithTab]),
  EditorView.domEventObservers({
    focus: (_, view) => view.setTabFocusMode(HOUR_MILLISECONDS),
    click: (_, view) => view.setTabFocusMode(false),
  }),
];

/** Indentation is syntax in Python. In JavaScript, Tab is not bound, so it moves the focus as in any other field. */
const languageSupport: Record<CodeLanguage, Extension> = {
  javascript: typescriptLanguage,
  python: [pythonLanguage, indentUnit.of('    '), tabIndents],
};

/** Several lines that arrived at once. */
export interface Paste {
  text: string;
  /** Whether nothing else is left in the document. */
  isWholeDocument: boolean;
  /** Restores the document and its history, also if the learner emptied it to make room. */
  revert(): void;
}

interface EditorDocument extends Draft {
  /** Identifies its undo history. */
  name: string;
  language: CodeLanguage;
  isReadOnly: boolean;
}

interface EditorOptions {
  /** Under a strict CSP, CodeMirror's styles work only in a shadow root. */
  root: ShadowRoot;
  /** For the text box, such as its label. */
  attributes: Record<string, string>;
  onChange(source: string): void;
  onPaste(paste: Paste): void;
  onSubmit(): void;
}

export class CodeEditor {
  readonly #view: EditorView;
  readonly #extensions: Extension;
  readonly #documents = new Map<string, EditorState>();
  #name = '';

  constructor({ root, attributes, onChange, onPaste, onSubmit }: EditorOptions) {
    const submit = () => {
      onSubmit();
      return true;
    };
    this.#extensions = [
      [syntaxHighlighting(classHighlighter), bracketMatching(), indentOnInput()],
      [theme, lineNumbers(), highlightSpecialChars(), EditorView.lineWrapping, markedLine],
      [history(), typeOverSelection],
      keymap.of([{ key: 'Mod-Enter', run: submit }, ...defaultKeymap, ...historyKeymap]),
      EditorView.contentAttributes.of({ tabindex: '0', ...attributes }),
      EditorView.updateListener.of((update) => {
        if (!update.docChanged || update.transactions.some((it) => it.annotation(Transaction.remote))) return;
        onChange(this.source);
        const paste = this.#pasteIn(update);
        if (paste) onPaste(paste);
      }),
    ];
    this.#view = new EditorView({ root });
  }

  /** A phone's clipboard suggestion arrives as typed text, so any input of several lines counts. */
  #pasteIn({ transactions, changes, startState }: ViewUpdate): Paste | undefined {
    if (!transactions.some((transaction) => transaction.isUserEvent('input'))) return undefined;
    let text = '';
    changes.iterChanges((_fromA, _toA, _fromB, _toB, inserted) => {
      text += inserted.toString();
    });
    if (!text.trim().includes('\n')) return undefined;
    const revert = () => {
      this.#view.setState(startState);
      while (!this.source.trim() && this.canUndo) this.undo();
    };
    return { text, isWholeDocument: text.trim() === this.source.trim(), revert };
  }

  get element(): HTMLElement {
    return this.#view.dom;
  }

  get source(): string {
    return this.#view.state.doc.toString();
  }

  get canUndo(): boolean {
    return undoDepth(this.#view.state) > 0;
  }

  /** Shows a document. It keeps its history, unless its text has changed elsewhere. */
  open({ name, language, source, previous, isReadOnly }: EditorDocument): void {
    this.#documents.set(this.#name, this.#view.state);
    this.#name = name;
    let state = this.#documents.get(name);
    if (state?.doc.toString() !== source) {
      const extensions = [languageSupport[language], this.#extensions, EditorState.readOnly.of(isReadOnly)];
      state = EditorState.create({ doc: previous ?? source, extensions });
      if (previous !== undefined) state = replacement(state, source).state;
    }
    this.#view.setState(state);
    this.#view.scrollDOM.scrollTop = 0;
  }

  /** Scrolls the editor, and never the page, to the first occurrence of a text. */
  reveal(text: string, attempts = 3): void {
    this.#view.requestMeasure({
      read: (view) => (this.source.includes(text) ? view.lineBlockAt(this.source.indexOf(text)).top : 0),
      write: (top, view) => {
        view.scrollDOM.scrollTop = top;
        // The heights of lines are known only once they are drawn, and CodeMirror then scrolls by the difference itself.
        if (attempts > 1) requestAnimationFrame(() => this.reveal(text, attempts - 1));
      },
    });
  }

  /** Replaces the whole text as one step that can be undone. */
  replace(source: string): void {
    this.#view.dispatch(replacement(this.#view.state, source));
  }

  /** Shows what another editor has saved, without calling `onChange`. It can be undone here too. */
  follow(source: string): void {
    this.#view.dispatch({ changes: difference(this.source, source), annotations: Transaction.remote.of(true) });
  }

  undo(): void {
    undo(this.#view);
  }

  /** Marks a line and puts the cursor on it. A line that does not exist removes the mark. */
  mark(line: number | undefined, scrolls: boolean): void {
    const { doc } = this.#view.state;
    if (line === undefined || line < 1 || line > doc.lines) {
      this.#view.dispatch({ effects: setMark.of(Decoration.none) });
      return;
    }
    const { from, to } = doc.line(line);
    const mark = Decoration.set(Decoration.line({ class: 'cm-marked' }).range(from));
    const scroll = scrolls ? [EditorView.scrollIntoView(from, { yMargin: 60 })] : [];
    this.#view.dispatch({ selection: { anchor: to }, effects: [setMark.of(mark), ...scroll] });
  }

  /** Scrolls the page to the cursor. One that has not moved yet goes to the first TODO. */
  showCursor(): void {
    const anchor = this.#view.state.selection.main.head || Math.max(0, this.source.indexOf('TODO'));
    this.#view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { yMargin: 60 }) });
  }

  focus(): void {
    this.#view.focus();
  }

  destroy(): void {
    this.#view.destroy();
  }
}
