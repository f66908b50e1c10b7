import type { CompletionSources } from './completion-sources.js';

/** A completion candidate. */
export interface Candidate {
  readonly text: string;
  /** A one-line description. */
  readonly about?: string;
  /** The word is incomplete (`name=`), so no space is appended. */
  readonly open?: boolean;
  /** The long description. */
  readonly detail?: string;
  /** Where a menu lists it: before the ordinary candidates, or after them. */
  readonly rank?: 'required' | 'rare' | 'keyword';
}

/** An argument that is valid at a position, for usage, errors and completion. */
export interface Expectation {
  /** Placeholder, or the literal word. */
  readonly title: string;
  /**
   * A word with a dash is no option here: it is a `value`, an option of the `tool` that the command runs, or part of a
   * `foreign` command line. Only the last also takes `--dry-run` and the safeguards.
   */
  readonly dashes?: 'value' | 'tool' | 'foreign';
  /** The argument is an id, or a path that begins with an id and a dot. */
  readonly isPath?: true;
  /** The argument can be the id of an existing clone, which `clone-ids.ts` then resolves. */
  readonly mayNameClone?: boolean;
  /** Valid words that are not among the completions. The prompt marks any other name that the CIB lacks. */
  readonly unlisted?: RegExp;
  /** `partial` is the part of the word before the cursor. */
  readonly complete?: (sources: CompletionSources, partial: string) => readonly Candidate[];
  /** Further candidates that need I/O, such as reading a file or querying a daemon. */
  readonly find?: (sources: CompletionSources, partial: string) => Promise<readonly Candidate[]>;
}

export const literal = (text: string, about?: string): Expectation => ({
  title: text,
  complete: () => [{ text, rank: 'keyword', ...(about !== undefined && { about }) }],
});

/** Also offers these words of the syntax. One that ends in `:` or `=` begins a longer word. */
export const withWords = (expectation: Expectation, ...words: readonly string[]): Expectation => ({
  ...expectation,
  complete: (sources, partial) => [
    ...(expectation.complete?.(sources, partial) ?? []),
    ...words.map((text): Candidate => ({ text, rank: 'keyword', ...(/[:=]$/.test(text) && { open: true }) })),
  ],
});

/** Exclude the words that the line already has. */
export const except = (expectation: Expectation, given: readonly string[]): Expectation => ({
  ...expectation,
  complete: (sources, partial) =>
    expectation.complete?.(sources, partial).filter(({ text }) => !given.includes(text)) ?? [],
  ...(expectation.find && {
    find: async (sources, partial) =>
      (await expectation.find?.(sources, partial))?.filter(({ text }) => !given.includes(text)) ?? [],
  }),
});

/** The completions are only suggestions: the name may be new, or that of a deleted object. */
export const orAnyName = (expectation: Expectation): Expectation => ({
  ...expectation,
  unlisted: /./,
  mayNameClone: false,
});

export const oneOf = (title: string, texts: readonly string[]): Expectation => ({
  title,
  complete: () => texts.map((text) => ({ text })),
});

export const free = (title: string): Expectation => ({ title });

export const verbatim = (title: string): Expectation => ({ title, dashes: 'value' });

export const foreign = (title: string): Expectation => ({ title, dashes: 'foreign' });

export const fromSources = (title: string, list: (sources: CompletionSources) => readonly string[]): Expectation => ({
  title,
  complete: (sources) => list(sources).map((text) => ({ text })),
});

/** As `fromSources`, for ids that include those of clones. */
export const existingId: typeof fromSources = (title, list) => ({ ...fromSources(title, list), mayNameClone: true });

/** As `fromSources`, for an asynchronous list. */
export const found = (
  title: string,
  list: (sources: CompletionSources) => Promise<readonly string[]>,
): Expectation => ({
  title,
  find: async (sources) => (await list(sources)).map((text) => ({ text })),
});

/** `name=value`: completes the names, and after `=` the known values. */
export const assignments = (values: Readonly<Record<string, readonly string[]>>): Expectation => ({
  title: '<attribute>=<value>',
  complete(_, partial) {
    const name = partial.slice(0, partial.indexOf('='));
    return partial.includes('=')
      ? (values[name] ?? []).map((value) => ({ text: `${name}=${value}` }))
      : Object.keys(values).map((each) => ({ text: `${each}=`, open: true }));
  },
});

export const FILE: Expectation = {
  title: '<file>',
  complete: (sources, partial) => sources.files(partial).map((text) => ({ text, open: text.endsWith('/') })),
};
