/** Terminal highlighting for crm syntax, help and status. `PLAIN` leaves the text unchanged. */
export interface Paint {
  keyword(text: string): string;
  id(text: string): string;
  name(text: string): string;
  value(text: string): string;
  /** A resource that is referred to. */
  resource(text: string): string;
  /** A list of attributes that is referred to. */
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
}

const same = (text: string): string => text;

export const PLAIN: Paint = {
  keyword: same,
  id: same,
  name: same,
  value: same,
  resource: same,
  reference: same,
  score: same,
  ticket: same,
  help: { topic: same, header: same, keyword: same, block: same },
  state: { ok: same, warn: same, error: same, info: same },
};
