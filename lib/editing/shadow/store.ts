/**
 * The files of a shadow copy: `shadow.NAME`, a plain CIB that any tool may edit, and `.base.NAME` beside it.
 *
 * To replace both, the new copy and then the new base are staged, and renamed in the same order. The rename of the
 * copy is the commit point: a staged base counts if and only if no staged copy is left. That holds even if another
 * tool edits the copy after a crash.
 */

import { chmodSync, chownSync, existsSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { chainRenames, type Renames } from '../../../cib/merge/recorded.js';
import { CibError, fromFileError, ignoreCibError, inFile } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseDocument } from '../../../cib/xml/parse.js';
import type { ClientEnvironment } from '../../clients/cib/client.js';
import { besideShadow, editMarker, shadowFile } from '../../clients/cib/shadow.js';
import type { Environment } from '../../os/environment.js';
import { withLock } from '../../os/fs/lock.js';
import { readIfReadable } from '../../os/fs/read.js';
import { readText } from '../../os/fs/text.js';
import { syncDirectory, writeDurably } from '../../os/fs/write.js';
import type { Claim } from '../files/claims.js';
import { placeOfFile } from '../files/place.js';
import { type Base, checkFormat, formatBase, isSameBase, parseBase } from './base.js';

/** A copy and its base, as they were at one moment. */
export interface Shadow {
  readonly store: ShadowStore;
  readonly cib: Element;
  readonly base: Base | undefined;
  /** Why the base cannot be read. Such a copy must not be mistaken for one that never had a base. */
  readonly damage?: CibError;
  /** A command has tried to edit it since it was created or reset, successfully or not. */
  readonly isMarked: boolean;
  readonly texts: Texts;
}

interface Texts {
  readonly copy: string;
  readonly base: string | undefined;
}

export class ShadowStore {
  readonly file: string;
  private readonly baseFile: string;
  private readonly stagedCopy: string;
  private readonly stagedBase: string;
  private readonly stepsFile: string;

  constructor(
    readonly name: string,
    readonly env: ClientEnvironment,
  ) {
    this.file = shadowFile(name, env);
    const beside = (prefix: string): string => besideShadow(this.file, prefix);
    this.baseFile = beside('.base');
    this.stagedCopy = beside('.next-copy');
    this.stagedBase = beside('.next-base');
    this.stepsFile = beside('.steps');
  }

  /** The store of a file named `shadow.NAME`; undefined for any other file. */
  static at(file: string): ShadowStore | undefined {
    const name = /^shadow\.(.+)$/.exec(basename(file))?.[1];
    return name === undefined ? undefined : new ShadowStore(name, { CIB_shadow_dir: dirname(file) });
  }

  get place(): string | undefined {
    return placeOfFile(this.env as Environment, this.file);
  }

  /** @throws CibError if the copy is unreadable, or its base has a newer format */
  async read(): Promise<Shadow> {
    const texts = await this.locked(async (base) => ({ copy: await readText(this.file), base }));
    const cib = inFile(this.file, () => parseDocument(texts.copy));
    const isMarked = existsSync(editMarker(this.file));
    try {
      const base = texts.base === undefined ? undefined : parseBase(texts.base, this.baseFile);
      return { store: this, cib, base, isMarked, texts };
    } catch (damage) {
      if (!(damage instanceof CibError)) throw damage;
      return { store: this, cib, base: undefined, damage, isMarked, texts };
    }
  }

  /**
   * Create or replace the copy and its base.
   * @throws CibError `EAGAIN` if `expected` is given and the files have changed since it was read
   */
  write(copy: string, base: Base | undefined, expected?: Shadow): Promise<void> {
    return this.locked(async (baseText) => {
      if (expected && (baseText !== expected.texts.base || (await readText(this.file)) !== expected.texts.copy)) {
        throw new CibError('EAGAIN', `shadow copy '${this.name}' was changed by another process; try again`);
      }
      this.recover();
      try {
        this.writeLikeCopy(this.stagedCopy, copy);
        this.writeLikeCopy(this.stagedBase, formatBase(base));
        this.rename(this.stagedCopy, this.file);
        if (!expected) for (const file of [editMarker(this.file), this.stepsFile]) rmSync(file, { force: true });
      } finally {
        this.recover();
      }
    });
  }

  /** Replace the base alone after a commit, unless the copy was reset, rebased or deleted since `expected` was read. */
  writeBase(base: Base, expected: Shadow): Promise<void> {
    return this.locked(async (baseText) => {
      if (!isSameBase(baseText, expected.texts.base)) return;
      this.recover();
      rmSync(this.stepsFile, { force: true });
      this.writeLikeCopy(this.baseFile, formatBase(base));
    });
  }

  /** Record renames, deletions and claims. Errors are ignored, because a merge can do without them. */
  async record(renames: Renames, claims: readonly Claim[] = []): Promise<void> {
    await this.locked(async (baseText) => {
      const base = baseText === undefined ? undefined : parseBase(baseText, this.baseFile);
      if (!base) return;
      this.recover();
      const record = {
        renames: chainRenames([base.renames ?? [], renames]),
        claims: [...(base.claims ?? []), ...claims],
      };
      this.writeLikeCopy(this.baseFile, formatBase({ ...base, ...record }));
    }).catch(ignoreCibError);
  }

  /** The web UI's record of the single changes in the copy. Other tools only delete it, on a commit or reset. */
  readSteps(): string | undefined {
    return readIfReadable(this.stepsFile);
  }

  writeSteps(text: string): Promise<void> {
    return this.locked(async () => this.writeLikeCopy(this.stepsFile, text));
  }

  delete(): Promise<void> {
    return this.locked(async () => {
      for (const file of [
        this.file,
        this.stagedBase,
        this.stagedCopy,
        this.baseFile,
        this.stepsFile,
        editMarker(this.file),
      ])
        rmSync(file, { force: true });
    });
  }

  /** Run under the lock that every tool takes to change the copy. */
  private async locked<T>(use: (baseText: string | undefined) => Promise<T>): Promise<T> {
    const run = (): Promise<T> => use(this.readBaseText());
    try {
      return await (existsSync(this.file) ? withLock(this.file, run) : run());
    } catch (error) {
      throw fromFileError(error);
    }
  }

  private get isBaseStaged(): boolean {
    return existsSync(this.stagedBase) && !existsSync(this.stagedCopy);
  }

  private readBaseText(): string | undefined {
    const file = this.isBaseStaged ? this.stagedBase : this.baseFile;
    if (!existsSync(file)) return undefined;
    const text = readFileSync(file, 'utf8');
    checkFormat(text, file);
    return text;
  }

  /** Finish a replacement that has passed its commit point, or discard one that has not. */
  private recover(): void {
    if (this.isBaseStaged) this.rename(this.stagedBase, this.baseFile);
    if (!existsSync(this.stagedCopy)) return;
    rmSync(this.stagedBase, { force: true });
    syncDirectory(dirname(this.file));
    rmSync(this.stagedCopy);
  }

  private rename(from: string, to: string): void {
    renameSync(from, to);
    syncDirectory(dirname(to));
  }

  /** Write a file with the owner and mode of the copy: it holds the same passwords. */
  private writeLikeCopy(file: string, text: string): void {
    const copy = statSync(this.file, { throwIfNoEntry: false });
    writeDurably(file, text, copy ? copy.mode & 0o666 : 0o600);
    if (!copy) return;
    try {
      chmodSync(file, copy.mode & 0o666);
      chownSync(file, copy.uid, copy.gid);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EPERM') throw error;
    }
  }
}
