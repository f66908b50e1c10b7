import { METRONOME_VERSION } from '../../cib/document/product.js';

export interface Build {
  /** Unique, and ordered as package managers order versions: `0.3.0~dev+20260131120000.g1a2b3c4`. */
  readonly id: string;
  readonly commit: string;
}

/** Defined by `build/bun/compile.js` and `library.js`. */
declare const COMPILED_BUILD: Build | undefined;

/** The build that this process runs. */
export const BUILD: Build =
  typeof COMPILED_BUILD === 'undefined' ? { id: `${METRONOME_VERSION}+source`, commit: 'unknown' } : COMPILED_BUILD;
