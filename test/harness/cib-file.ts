import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Command } from '../../lib/command/command.js';
import { NOUNS } from '../../tools/pcs/nouns.js';
import { runLine } from '../../tools/pcs/run.js';
import { cibWith, type Sections } from './cib.js';
import { invoke, inWorld, type Ran, type World } from './invoke.js';

/** A CIB in a temporary file, for commands to work on. */
export class CibFile {
  readonly directory = mkdtempSync(join(tmpdir(), 'metronome-tool-'));
  readonly path = join(this.directory, 'cib.xml');

  constructor(sections: Sections) {
    this.reset(sections);
  }

  reset(sections: Sections): void {
    writeFileSync(this.path, cibWith(sections));
  }

  get text(): string {
    return readFileSync(this.path, 'utf8');
  }

  /** Run a command line, split at blanks. */
  // biome-ignore lint/suspicious/noExplicitAny: commands of every value and option type
  run(command: Command<any, any>, line: string | readonly string[], world: World = {}): Promise<Ran> {
    const argv = typeof line === 'string' ? line.split(' ').filter((word) => word !== '') : line;
    return invoke(command, argv, { ...world, env: { CIB_file: this.path, ...world.env } });
  }

  /** Run a line of `pcs`, split at blanks, on this CIB. */
  pcs(line: string | readonly string[], world: World = {}): Promise<Ran> {
    const argv = typeof line === 'string' ? line.split(' ').filter((word) => word !== '') : line;
    return inWorld('pcs', world, (make, streams) => runLine(NOUNS, ['-f', this.path, ...argv], make, streams));
  }

  remove(): void {
    rmSync(this.directory, { recursive: true });
  }
}
