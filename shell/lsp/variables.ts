/** The values of `--vars`, which follow their files. */
import { statSync, unwatchFile, watchFile } from 'node:fs';
import { resolve } from 'node:path';
import { CibError } from '../../cib/result/error.js';
import type { Variables } from '../grammar/variables.js';
import { readVariables } from '../source/variable-files.js';

/** Polling works with every editor, and also when a file is replaced. */
const POLL_INTERVAL_MS = 500;

export interface Values {
  readonly variables: Variables | undefined;
  /** Of the files that have become unusable. Their last values stay in use. */
  readonly errors: readonly CibError[];
}

export class VariableFiles {
  private readonly files: { readonly path: string; readonly isRegular: boolean; values: Variables | undefined }[] = [];

  /** @throws CibError if a file is unreadable or malformed */
  static async open(paths: readonly string[]): Promise<VariableFiles> {
    const opened = new VariableFiles();
    for (const path of paths.map((each) => resolve(each)))
      opened.files.push({ path, values: await readVariables([path]), isRegular: statSync(path).isFile() });
    return opened;
  }

  async current(): Promise<Values> {
    const errors: CibError[] = [];
    // A pipe can be read only once.
    for (const file of this.files.filter(({ isRegular }) => isRegular)) {
      try {
        file.values = await readVariables([file.path]);
      } catch (error) {
        if (!(error instanceof CibError)) throw error;
        errors.push(error);
      }
    }
    const pairs = this.files.flatMap(({ values = [] }) => [...values]);
    return { variables: this.files.length > 0 ? new Map(pairs) : undefined, errors };
  }

  /** @returns a function that stops watching */
  watch(onChange: () => void): () => void {
    for (const { path } of this.files) watchFile(path, { interval: POLL_INTERVAL_MS, persistent: false }, onChange);
    return () => {
      for (const { path } of this.files) unwatchFile(path, onChange);
    };
  }
}
