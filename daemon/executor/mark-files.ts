import { join } from 'node:path';
import type { Log } from '../../lib/os/logging/log.js';
import type { JournalHost } from './journal.js';
import type { Mark } from './marks.js';

/**
 * Keeps the marks for the next executor of this boot, as one empty file `MARK/BOOT.RESOURCE` each. A failure is only
 * logged, because a full /run must not fail an action.
 */
export class MarkFiles {
  private readonly prefix: string;

  constructor(
    private readonly runDirectory: string,
    private readonly host: Pick<JournalHost, 'system' | 'boot'>,
    private readonly log: Log,
  ) {
    this.prefix = `${encodeURIComponent(host.boot)}.`;
  }

  /** @returns the resources that have the mark in this boot; the files of other boots are removed */
  open(mark: Mark): string[] {
    const { prefix } = this;
    const { files } = this.host.system;
    const directory = join(this.runDirectory, mark);
    const resources: string[] = [];
    this.attempt(`read the ${mark} resources`, () => {
      files.makeDirectory(directory);
      for (const name of files.list(directory))
        if (name.startsWith(prefix)) resources.push(decodeURIComponent(name.slice(prefix.length)));
        else files.remove(join(directory, name));
    });
    return resources;
  }

  set(mark: Mark, resource: string, isSet: boolean): void {
    const { files } = this.host.system;
    const file = join(this.runDirectory, mark, this.prefix + encodeURIComponent(resource));
    this.attempt(`record the state of ${resource}`, () => (isSet ? files.write(file, '') : files.remove(file)));
  }

  private attempt(what: string, operation: () => void): void {
    try {
      operation();
    } catch (error) {
      this.log('warning', `Could not ${what}: ${(error as Error).message}`);
    }
  }
}
