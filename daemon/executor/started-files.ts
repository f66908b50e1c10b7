import { join } from 'node:path';
import type { Log } from '../../lib/os/logging/log.js';
import type { JournalHost } from './journal.js';

/**
 * Keeps `StartedResources` for the next executor of this boot, as one empty file `BOOT.RESOURCE` each. A failure is only
 * logged, because a full /run must not fail an action.
 */
export class StartedFiles {
  private readonly prefix: string;

  constructor(
    private readonly directory: string,
    private readonly host: Pick<JournalHost, 'system' | 'boot'>,
    private readonly log: Log,
  ) {
    this.prefix = `${encodeURIComponent(host.boot)}.`;
  }

  /** @returns the resources of this boot; the files of other boots are removed */
  open(): string[] {
    const { directory, prefix } = this;
    const { files } = this.host.system;
    const resources: string[] = [];
    this.attempt('read the started resources', () => {
      files.makeDirectory(directory);
      for (const name of files.list(directory))
        if (name.startsWith(prefix)) resources.push(decodeURIComponent(name.slice(prefix.length)));
        else files.remove(join(directory, name));
    });
    return resources;
  }

  set(resource: string, isStarted: boolean): void {
    const { files } = this.host.system;
    const file = join(this.directory, this.prefix + encodeURIComponent(resource));
    this.attempt(`record the state of ${resource}`, () => (isStarted ? files.write(file, '') : files.remove(file)));
  }

  private attempt(what: string, operation: () => void): void {
    try {
      operation();
    } catch (error) {
      this.log('warning', `Could not ${what}: ${(error as Error).message}`);
    }
  }
}
