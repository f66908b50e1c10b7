import './editor.css';
import { useContext, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { EditedText, Suggestion } from '../../editor/messages.js';
import type { DraftSummary } from '../../queries/draft.js';
import { Changes } from '../change.js';
import { Conflicts } from '../conflicts.js';
import { Drafts, isOpen } from '../draft.js';
import { address, get, post } from '../request.js';
import { useMay } from '../rights.js';
import { linkTo } from '../route.js';
import type { TextEditor } from './codemirror.js';
import { Guide } from './guide.js';
import { TextArea } from './text-area.js';
import { type SaveResult, type TextState, useCheck, useText } from './use-text.js';

interface Props {
  /** The object to edit, with its members and constraints; without it, the whole configuration. */
  readonly id?: string | undefined;
  /** That of the cluster. A text without edits follows it. */
  readonly revision?: string | undefined;
}

export function Configuration({ id, revision }: Props) {
  const { summary } = useContext(Drafts);
  // A rename or deletion opens another text, which shows the result of that save.
  const [last, setLast] = useState<LastSave>();
  if (!summary) return <p class="soft">Loading …</p>;
  // The draft is named after its user.
  const key = JSON.stringify([address(''), summary.name, id]);
  const result = { last: last?.id === id ? last : undefined, setLast };
  return <Editing key={key} name={key} id={id} revision={revision} result={result} />;
}

function Editing({ name, id, revision, result }: Props & { readonly name: string; readonly result: LastResult }) {
  const state = useText(name, id, [useContext(Drafts).summary, revision]);
  const { edited, failure } = state;
  const checked = useCheck(state);
  const editor = useRef<TextEditor>(undefined);
  const [loads, setLoads] = useState(0);
  const saving = useSaving(state, result, (line) => editor.current?.goTo({ line, character: 0 }));
  const mayEdit = useMay()('change');
  // A later effect could replace what has been typed since this render.
  useLayoutEffect(() => {
    if (edited && !state.isEdited) editor.current?.replace(edited.text);
    if (checked && 'text' in checked && checked.text === edited?.text) editor.current?.mark(checked);
  }, [loads, checked, edited?.text]);
  return (
    <section class="configuration" aria-label="Configuration">
      <header>
        <h2>
          {id === undefined ? (
            'Configuration'
          ) : (
            <>
              <a href="#/configuration">Configuration</a> / {id}
            </>
          )}
        </h2>
        {mayEdit ? <Buttons state={state} saving={saving} /> : <span class="soft">Read only</span>}
      </header>
      {failure !== '' && <p class="note critical lines">{failure}</p>}
      <Result saving={saving} />
      {edited && (
        <div class="text-and-guide">
          <TextArea
            key={mayEdit}
            editor={editor}
            text={edited.text}
            isReadOnly={!mayEdit}
            ready={() => setLoads((count) => count + 1)}
            isLocked={state.isSaving}
            changed={state.change}
            save={() => saving.save({})}
            suggest={(text, position) =>
              post<Suggestion[]>('text_complete', { ...edited, text, position }).catch(() => [])
            }
            explain={(text, position) =>
              post<{ help: string }>('text_help', { ...edited, text, position }).then(
                ({ help }) => help,
                () => '',
              )
            }
          />
          <Guide checked={checked} select={({ range }) => editor.current?.goTo(range.start)} />
        </div>
      )}
    </section>
  );
}

interface Intent {
  /** The draft's plan opens after saving. */
  readonly reviews?: boolean;
  readonly choices?: EditedText['choices'];
}

interface LastSave {
  /** The object whose text shows it. */
  readonly id: string | undefined;
  readonly saved: SaveResult;
  readonly intent: Intent;
}

interface LastResult {
  readonly last: LastSave | undefined;
  setLast(last: LastSave | undefined): void;
}

interface Saving {
  readonly last: LastSave | undefined;
  save(intent: Intent): void;
  dismiss(): void;
}

function useSaving(state: TextState, { last, setLast }: LastResult, showLine: (line: number) => void): Saving {
  const draft = useContext(Drafts);
  const propose = useContext(Changes);
  return {
    last,
    dismiss: () => setLast(undefined),
    async save(intent) {
      if (state.isSaving || !state.isEdited) return;
      const saved = await state.save(intent.choices);
      const successor = saved.kind === 'saved' ? saved.successor : undefined;
      setLast({ id: (successor ?? state.edited?.id) || undefined, saved, intent });
      const line = saved.kind === 'invalid' ? saved.errors[0]?.line : undefined;
      if (line !== undefined) showLine(line);
      if (saved.kind !== 'saved') return;
      if (successor !== undefined)
        location.hash = successor === '' ? '#/configuration' : linkTo('configuration', successor);
      const summary = await get<DraftSummary>('draft');
      draft.set(summary);
      if (intent.reviews && isOpen(summary)) propose({ kind: 'draft', lines: [] });
    },
  };
}

function Buttons({ state, saving }: { readonly state: TextState; readonly saving: Saving }) {
  const isIdle = !state.isEdited || state.isSaving;
  const revert = (): void => {
    saving.dismiss();
    state.revert();
  };
  return (
    <div>
      <span class="soft hint">
        {state.isEdited ? (
          'Not saved'
        ) : (
          <>
            <kbd>Tab</kbd> completes. Edits go to the draft first.
          </>
        )}
      </span>
      <button type="button" disabled={isIdle} onClick={revert}>
        Revert
      </button>
      <button type="button" disabled={isIdle} onClick={() => saving.save({})}>
        Save to draft
      </button>
      <button type="button" class="primary" disabled={isIdle} onClick={() => saving.save({ reviews: true })}>
        Save and review
      </button>
    </div>
  );
}

function Result({ saving: { last, save } }: { readonly saving: Saving }) {
  if (!last) return null;
  const { saved, intent } = last;
  if (saved.kind === 'saved')
    return saved.remarks.length === 0 ? null : (
      <p class="note lines" role="status">
        {saved.remarks.join('\n')}
      </p>
    );
  if (saved.kind === 'unknown')
    return (
      <p class="note critical" role="alert">
        {saved.text}
      </p>
    );
  if (saved.kind === 'invalid') {
    const lines = saved.errors.map(({ text, line }) => (line === undefined ? text : `Line ${line + 1}: ${text}`));
    return (
      <p class="note critical lines" role="alert">
        <b>Not saved.</b> {lines.join('\n')}
      </p>
    );
  }
  return (
    <div role="alert">
      <p class="note critical">
        <b>Not saved: the same settings have changed since this text was opened.</b>
      </p>
      <Conflicts
        conflicts={saved.conflicts}
        choose={(choices) => save({ ...intent, choices: { ...intent.choices, ...choices } })}
      />
    </div>
  );
}
