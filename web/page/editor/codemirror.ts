/** The text editor. It is a bundle of its own, which only the Configuration view loads. */
import {
  acceptCompletion,
  autocompletion,
  type CompletionSource,
  moveCompletionSelection,
  selectedCompletion,
  startCompletion,
} from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { type Diagnostic, lintGutter, lintKeymap, setDiagnostics } from '@codemirror/lint';
import { highlightSelectionMatches, search, searchKeymap } from '@codemirror/search';
import { EditorState, type Extension, StateEffect, StateField, type Text } from '@codemirror/state';
import {
  type Command,
  Decoration,
  type DecorationSet,
  drawSelection,
  EditorView,
  highlightActiveLine,
  highlightActiveLineGutter,
  highlightSpecialChars,
  hoverTooltip,
  keymap,
  lineNumbers,
} from '@codemirror/view';
import type { Position } from 'vscode-languageserver';
import type { Marks, Suggestion, TextFinding } from '../../editor/messages.js';
import { THEME } from './theme.js';

export interface EditorOptions {
  readonly text: string;
  readonly isReadOnly: boolean;
  /** Edits are ignored for the moment. */
  isLocked(): boolean;
  changed(text: string): void;
  save(): void;
  suggest(text: string, position: Position): Promise<readonly Suggestion[]>;
  explain(text: string, position: Position): Promise<string>;
}

/** The cursor goes to the first match of a pattern, or else to the end. A text is added as the last line. */
export type Opening = RegExp | string;

export interface TextEditor {
  /** The marks must be those of the present text. Edits move them until the next ones arrive. */
  mark(marks: Marks): void;
  goTo(position: Position): void;
  /** Takes the focus, unless that would bring up a keyboard on the screen. */
  start(opening: Opening | undefined): void;
  /** Replaces the text, and keeps the cursor's line in view. */
  replace(text: string): void;
  destroy(): void;
}

function offsetOf(doc: Text, { line, character }: Position): number {
  const { from, to } = doc.line(Math.min(line + 1, doc.lines));
  return Math.min(from + character, to);
}

function positionOf(doc: Text, offset: number): Position {
  const { number, from } = doc.lineAt(offset);
  return { line: number - 1, character: offset - from };
}

const setColours = StateEffect.define<DecorationSet>();

const COLOURS = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (colours, { effects, changes }) => effects.find((each) => each.is(setColours))?.value ?? colours.map(changes),
  provide: (field) => EditorView.decorations.from(field),
});

const coloursOf = (doc: Text, { colours }: Marks): DecorationSet =>
  Decoration.set(
    colours.flatMap(([line, character, length, type]) => {
      const from = offsetOf(doc, { line, character });
      const to = offsetOf(doc, { line, character: character + length });
      return from < to ? Decoration.mark({ class: `crm-${type}` }).range(from, to) : [];
    }),
    true,
  );

function diagnosticOf(doc: Text, { range, severity, message, replacement: insert }: TextFinding): Diagnostic {
  const apply = (view: EditorView, from: number, to: number): void =>
    view.dispatch({ changes: { from, to, insert: insert ?? '' } });
  return {
    from: offsetOf(doc, range.start),
    to: offsetOf(doc, range.end),
    severity: severity === 'note' ? 'info' : severity,
    message,
    actions: insert === undefined ? [] : [{ name: `Change to ${insert}`, apply }],
  };
}

const completionsFrom =
  (suggest: EditorOptions['suggest']): CompletionSource =>
  async (context) => {
    const { doc } = context.state;
    if (!context.explicit && !context.matchBefore(/\S/)) return null;
    const found = await suggest(doc.toString(), positionOf(doc, context.pos));
    if (!found[0]) return null;
    return {
      from: offsetOf(doc, found[0].start),
      filter: false,
      options: found.map(({ label, text, about = '', help }) => ({
        label,
        apply: text,
        detail: about,
        ...(help && { info: help }),
      })),
    };
  };

const helpFrom = (explain: EditorOptions['explain']): Extension =>
  hoverTooltip(async ({ state: { doc } }, pos) => {
    const textContent = await explain(doc.toString(), positionOf(doc, pos));
    const dom = Object.assign(document.createElement('div'), { className: 'crm-help', textContent });
    return textContent === '' ? null : { pos, create: () => ({ dom }) };
  });

/** Tab completes, as at the prompt. Escape and then Tab leaves the editor. */
const completeOnTab: Command = (view) => {
  if (view.state.readOnly) return false;
  if (!selectedCompletion(view.state)) moveCompletionSelection(true)(view);
  return acceptCompletion(view) || startCompletion(view);
};

function extensionsFor({ isReadOnly, isLocked, changed, save, suggest, explain }: EditorOptions): Extension {
  const saveOnKey: Command = () => {
    save();
    return true;
  };
  return [
    // A carriage return inside a value is no line break.
    EditorState.lineSeparator.of('\n'),
    EditorView.clipboardInputFilter.of((text) => text.replace(/\r\n?/g, '\n')),
    highlightSpecialChars(),
    lineNumbers(),
    lintGutter(),
    highlightActiveLine(),
    highlightActiveLineGutter(),
    highlightSelectionMatches(),
    drawSelection(),
    history(),
    search({ top: true }),
    COLOURS,
    THEME,
    EditorView.lineWrapping,
    EditorView.contentAttributes.of({ 'aria-label': 'Configuration in crm syntax' }),
    EditorState.readOnly.of(isReadOnly),
    EditorState.changeFilter.of(() => !isLocked()),
    isReadOnly
      ? []
      : [
          autocompletion({
            override: [completionsFrom(suggest)],
            icons: false,
            // Enter must end the line, unless the user has chosen a word.
            selectOnOpen: false,
            interactionDelay: 0,
            activateOnCompletion: ({ label }) => /[:=]$/.test(label),
          }),
          helpFrom(explain),
        ],
    keymap.of([
      { key: 'Mod-s', run: saveOnKey },
      { key: 'Tab', run: completeOnTab },
      ...defaultKeymap,
      ...historyKeymap,
      ...searchKeymap,
      ...lintKeymap,
    ]),
    EditorView.updateListener.of(({ docChanged, state }) => docChanged && changed(state.doc.toString())),
  ];
}

/** In a shadow root, CodeMirror needs no `<style>` element, which the page's security policy forbids. */
export function createEditor(root: ShadowRoot, options: EditorOptions): TextEditor {
  const stateOf = (doc: string): EditorState => EditorState.create({ doc, extensions: extensionsFor(options) });
  const view = new EditorView({ parent: root, root, state: stateOf(options.text) });
  const select = (position: Position): void => {
    const anchor = offsetOf(view.state.doc, position);
    view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'center' }) });
  };
  return {
    mark(marks) {
      const { state } = view;
      const diagnostics = marks.findings.map((each) => diagnosticOf(state.doc, each));
      view.dispatch(setDiagnostics(state, diagnostics), { effects: setColours.of(coloursOf(state.doc, marks)) });
    },
    goTo(position) {
      select(position);
      view.focus();
    },
    start(opening) {
      if (typeof opening === 'string') {
        const { length, lines } = view.state.doc;
        const newline = view.state.doc.line(lines).length > 0 ? '\n' : '';
        view.dispatch({ changes: { from: length, insert: newline + opening } });
      }
      const { doc } = view.state;
      const match = opening instanceof RegExp ? opening.exec(doc.toString()) : undefined;
      if (opening) select(positionOf(doc, match?.index ?? doc.length));
      if (!matchMedia('(pointer: coarse)').matches) view.focus();
    },
    replace(text) {
      const { doc, selection } = view.state;
      if (text === doc.toString()) return;
      // Undo must not bring back the text of an earlier configuration.
      view.setState(stateOf(text));
      select(positionOf(doc, selection.main.head));
    },
    destroy: () => view.destroy(),
  };
}
