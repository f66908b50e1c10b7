/** Terminal highlighting for crm syntax, help and status. `PLAIN` leaves the text unchanged. */
export interface Paint {
  keyword(text: string): string;
  id(text: string): string;
  name(text: string): string;
  value(text: string): string;
  /** A reference to a resource. */
  resource(text: string): string;
  /** A reference to an attribute set. */
  reference(text: string): string;
  score(text: string): string;
  ticket(text: string): string;
  readonly help: {
    /** The title. */
    topic(text: string): string;
    header(text: string): string;
    /** Inline code. */
    keyword(text: string): string;
    /** A code block. */
    block(text: string): string;
  };
  /** Colours by severity. */
  readonly state: {
    ok(text: string): string;
    warn(text: string): string;
    error(text: string): string;
    info(text: string): string;
  };
  /** Absent without colours. */
  readonly typing?: TypingPaint;
}

/** The styles of the line being typed. They do not change its width. */
export type TypingPaint = Readonly<
  Record<'keyword' | 'reference' | 'name' | 'value' | 'unknown' | 'suggestion', (text: string) => string>
>;

const identity = (text: string): string => text;

export const PLAIN: Paint = {
  keyword: identity,
  id: identity,
  name: identity,
  value: identity,
  resource: identity,
  reference: identity,
  score: identity,
  ticket: identity,
  help: { topic: identity, header: identity, keyword: identity, block: identity },
  state: { ok: identity, warn: identity, error: identity, info: identity },
};
