/** The state of an opened text: its edits, its marks and its saving. */
import { useEffect, useRef, useState } from 'preact/hooks';
import type { EditedText, Marks, OpenedText, Saved } from '../../editor/messages.js';
import { get, post, postChange, UnknownResult } from '../request.js';

const CHECK_DELAY_MS = 200;
const RETRY_DELAY_MS = 3000;

interface Buffer {
  readonly opened: OpenedText;
  readonly text: string;
}

/** The texts with unsaved edits, by cluster and object, so that a look at another view does not lose them. */
const unsaved = new Map<string, Buffer>();

addEventListener('beforeunload', (event) => unsaved.size > 0 && event.preventDefault());

const queryOf = (values: Readonly<Record<string, string | undefined>>): URLSearchParams =>
  new URLSearchParams(Object.entries(values).filter((pair): pair is [string, string] => pair[1] !== undefined));

export type SaveResult = Saved | { readonly kind: 'unknown'; readonly text: string };

export interface TextState {
  /** Undefined until the text has arrived. */
  readonly edited: EditedText | undefined;
  readonly isEdited: boolean;
  /** From the start of a save until its result has been opened. An edit in that time would belong to neither text. */
  readonly isSaving: boolean;
  /** Why the text could not be opened. */
  readonly failure: string;
  change(text: string): void;
  /** Drops the edits, and opens the present configuration. */
  revert(): void;
  save(choices?: EditedText['choices']): Promise<SaveResult>;
}

/**
 * @param key identifies the user, the cluster and the object
 * @param triggers a text without edits is opened again when one of these changes
 */
export function useText(key: string, id: string | undefined, triggers: readonly unknown[]): TextState {
  const [buffer, setBuffer] = useState(() => unsaved.get(key));
  const [failure, setFailure] = useState('');
  const [reverts, setReverts] = useState(0);
  const [isSaving, setSaving] = useState(false);
  useEffect(() => {
    if (unsaved.has(key)) return;
    let isCurrent = true;
    const show = (opened: OpenedText): void => {
      if (!isCurrent || unsaved.has(key)) return;
      setBuffer({ opened, text: opened.text });
      setFailure('');
    };
    void get<OpenedText>(`text?${queryOf({ id })}`)
      .then(show, (error: Error) => isCurrent && setFailure(error.message))
      .then(() => isCurrent && setSaving(false));
    return () => {
      isCurrent = false;
    };
  }, [reverts, ...triggers]);
  const edited = buffer && { id, version: buffer.opened.version, text: buffer.text };
  const revert = (): void => {
    unsaved.delete(key);
    setReverts((count) => count + 1);
  };
  return {
    edited,
    isEdited: unsaved.has(key),
    isSaving,
    failure,
    change(text) {
      if (!buffer) return;
      const changed = { ...buffer, text };
      if (text === buffer.opened.text) unsaved.delete(key);
      else unsaved.set(key, changed);
      setBuffer(changed);
    },
    revert,
    async save(choices) {
      setSaving(true);
      const saved = await postChange<Saved>('text_save', { ...edited, choices }).catch(
        (error: Error): SaveResult =>
          error instanceof UnknownResult
            ? { kind: 'unknown', text: error.message }
            : { kind: 'invalid', errors: [{ text: error.message }] },
      );
      if (saved.kind !== 'saved') setSaving(false);
      else if (saved.successor === undefined) revert();
      else unsaved.delete(key);
      return saved;
    },
  };
}

/** The result of the latest check: the marks of a text, or why there are none. */
export type Checked = (Marks & { readonly text: string }) | { readonly failure: string };

/** A check of a large text takes seconds, so only one runs at a time. One that fails is repeated. */
export function useCheck({ edited, isEdited }: TextState): Checked | undefined {
  const [checked, setChecked] = useState<Checked>();
  const running = useRef<Promise<void>>(Promise.resolve());
  useEffect(() => {
    if (!edited) return;
    let isCurrent = true;
    const { id, version, text } = edited;
    const check = async (): Promise<void> => {
      if (!isCurrent) return;
      try {
        const marks = await (isEdited
          ? post<Marks>('text_check', edited)
          : get<Marks>(`text_marks?${queryOf({ id, version })}`));
        setChecked({ ...marks, text });
      } catch (error) {
        setChecked({ failure: (error as Error).message });
        checkAfter(RETRY_DELAY_MS);
      }
    };
    const checkAfter = (delay: number): void => {
      setTimeout(() => (running.current = running.current.then(check)), delay);
    };
    checkAfter(isEdited ? CHECK_DELAY_MS : 0);
    return () => {
      isCurrent = false;
    };
  }, [edited?.text, edited?.version]);
  return checked;
}
