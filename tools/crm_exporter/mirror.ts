/** A copy of the CIB that is updated from patchsets, so that a read costs only the changes since the previous read. */
import { applyPatch } from '../../cib/patch/apply.js';
import { changesConfiguration, type Patchset, readPatchset, versionOf } from '../../cib/patch/patchset.js';
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import type { CibClient, LiveClient, Notification } from '../../lib/clients/cib/client.js';

/** After more changes than this between two reads, the whole CIB is read again. */
const MAX_QUEUED_CHANGES = 2000;

/** Keeps its object identity while the CIB is unchanged. */
export interface MirroredCib {
  /** The next read may change this tree in place. */
  readonly root: Element;
  /** An identity token that is replaced whenever the configuration changes. */
  readonly configuration: object;
}

const versionText = (root: Element | undefined): string | undefined => root && versionOf(root, [0, 0, 0]).join('.');

export class CibMirror {
  private current: MirroredCib | undefined;
  /** The XML text of `current`, until it is patched. */
  private text: string | undefined;
  /** The patchsets since the last read; undefined if any were missed. */
  private queue: Patchset[] | undefined;
  private queuedChanges = 0;
  private isSubscribed = false;

  private constructor(private readonly client: CibClient) {}

  /**
   * Without notifications, as under ACLs or on Pacemaker, every read transfers the whole CIB.
   * @throws CibError
   */
  static async of(client: CibClient): Promise<CibMirror> {
    const mirror = new CibMirror(client);
    if (client.backend !== 'live' || client.readsWholeCib) return mirror;
    try {
      await (client as LiveClient).subscribe((change) => mirror.enqueue(change));
      mirror.isSubscribed = true;
    } catch (error) {
      if (!(error instanceof CibError && error.code === 'EACCES')) throw error;
    }
    return mirror;
  }

  /**
   * Calls must not overlap. The result includes every change made before the call.
   * @throws CibError
   */
  async read(): Promise<MirroredCib> {
    this.current = (await this.catchUp()) ?? (await this.readWhole());
    return this.current;
  }

  private enqueue({ patch, isTakeover }: Notification): void {
    this.queuedChanges += patch.children.length;
    // Another partition's CIB can have the same version.
    if (isTakeover || this.queuedChanges > MAX_QUEUED_CHANGES) this.queue = undefined;
    this.queue?.push(readPatchset(patch));
  }

  /**
   * Applies the queued patchsets.
   * @returns undefined if they have a gap or do not reach the daemon's version
   */
  private async catchUp(): Promise<MirroredCib | undefined> {
    if (!this.current || !this.queue) return undefined;
    const { output } = await this.client.call({ operation: 'query', options: { noChildren: true } });
    if (!this.queue) return undefined;
    const { root, configuration } = this.current;
    const queued = this.queue.splice(0);
    this.queuedChanges = 0;
    // Skip queued patchsets that the last full read already included.
    const patches = queued.slice(queued.findIndex(({ target }) => target?.join('.') === versionText(root)) + 1);
    const versions = [versionText(root), ...patches.map(({ target }) => target?.join('.'))];
    const hasGap = patches.some(({ source }, at) => source?.join('.') !== versions[at]);
    if (hasGap || !versions.includes(versionText(output))) return undefined;
    if (patches.length === 0) return this.current;
    this.text = undefined;
    try {
      for (const patch of patches) applyPatch(root, patch);
    } catch (error) {
      if (error instanceof CibError) return undefined;
      throw error;
    }
    return { root, configuration: patches.some(changesConfiguration) ? {} : configuration };
  }

  private async readWhole(): Promise<MirroredCib> {
    this.queue = this.isSubscribed ? [] : undefined;
    this.queuedChanges = 0;
    const text = await this.client.queryText({ operation: 'query' });
    if (this.current && text === this.text) return this.current;
    this.text = text;
    return { root: parseXml(text), configuration: {} };
  }
}
