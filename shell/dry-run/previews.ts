import type { CibClient } from '../../lib/clients/cib/client.js';
import type { PreviewClient } from '../../lib/clients/cib/preview.js';

/** The state of a dry run: a copy in memory of each CIB that the session has opened. */
export class Previews {
  /** A command that can change the CIB has run. */
  hasRun = false;
  /** By the name of the shadow copy; the empty name stands for the cluster. */
  readonly copies = new Map<string, PreviewClient>();

  async open(shadow: string | undefined, connect: () => Promise<CibClient>, now: () => Date): Promise<CibClient> {
    const { PreviewClient } = await import('../../lib/clients/cib/preview.js');
    const known = this.copies.get(shadow ?? '');
    if (known) return known;
    const original = await connect();
    const copy = await PreviewClient.of(original, now).catch(async (error: unknown) => {
      await original.close();
      throw error;
    });
    this.copies.set(shadow ?? '', copy);
    return copy;
  }

  async close(): Promise<void> {
    for (const { original } of this.copies.values()) await original.close();
  }
}
