import { isResolved, noticesNamed, updateNotices } from '../../cib/document/notices.js';
import type { Request } from '../../cib/operations/request.js';
import type { Element } from '../../cib/xml/element.js';
import { replaceFile } from '../../lib/os/fs/files.js';
import type { WriterOptions } from './writer.js';

/** Beyond this limit, the oldest notices are dropped. */
export const MAX_NOTICES = 100;

export interface NoticeKind<Entry> {
  /** The file name in the CIB directory. */
  readonly file: string;
  /** The element name in the status section. */
  readonly name: string;
  /** @throws if the entry is malformed */
  noticeOf(entry: Entry): Element;
}

/**
 * Events that need an operator's attention. They are kept on disk, and announced in the status section, until an
 * operator resolves them.
 */
export class NoticeFile<Entry> {
  entries: readonly Entry[] = [];
  /** The entries that are on disk. */
  private saved = this.entries;

  constructor(
    private readonly kind: NoticeKind<Entry>,
    private readonly host: Pick<WriterOptions, 'files' | 'directory' | 'log'>,
  ) {}

  private get path(): string {
    return `${this.host.directory}/${this.kind.file}`;
  }

  private readonly idOf = (entry: Entry): string | undefined => this.kind.noticeOf(entry).id;

  async load(): Promise<void> {
    const { files, directory, log } = this.host;
    if (!(await files.list(directory)).includes(this.kind.file)) return;
    try {
      const entries: Entry[] = JSON.parse((await files.read(this.path)).toString());
      for (const entry of entries) this.kind.noticeOf(entry);
      this.entries = entries;
      this.saved = entries;
    } catch (error) {
      log('error', `Ignoring damaged file ${this.path}: ${(error as Error).message}`);
    }
  }

  /** @returns the entries that were new */
  add(entries: readonly Entry[]): Entry[] {
    const known = new Set(this.entries.map(this.idOf));
    const added = entries.filter((entry) => !known.has(this.idOf(entry)));
    if (added.length > 0) this.entries = [...this.entries, ...added].slice(-MAX_NOTICES);
    return added;
  }

  /**
   * Drop resolved entries.
   * @returns a request that adds the open entries missing from the status section
   */
  reconcile(cib: Element): Request | undefined {
    if (this.entries.length === 0) return undefined;
    const notices = noticesNamed(cib, this.kind.name);
    const resolved = new Set(notices.filter(isResolved).map(({ id }) => id));
    const open = this.entries.filter((entry) => !resolved.has(this.idOf(entry)));
    if (open.length < this.entries.length) this.entries = open;
    const announced = new Set(notices.map(({ id }) => id));
    const missing = open.map(this.kind.noticeOf).filter(({ id }) => !announced.has(id));
    return missing.length === 0 ? undefined : updateNotices(missing);
  }

  get isSaved(): boolean {
    return this.saved === this.entries;
  }

  /** After a failure `isSaved` stays false, for the caller to retry. */
  async save(): Promise<void> {
    if (this.isSaved) return;
    const { files, directory, log } = this.host;
    const { entries, path } = this;
    try {
      if (entries.length === 0) await files.remove(path);
      else await replaceFile(files, path, [Buffer.from(JSON.stringify(entries))]);
      await files.syncDirectory(directory);
      this.saved = entries;
    } catch (error) {
      log('debug', `Could not write ${path}: ${(error as Error).message}`);
    }
  }
}
