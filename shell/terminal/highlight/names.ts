import { ignoreCibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { queryingCib } from '../../connection.js';
import type { Session } from '../../session.js';

/** The ids and node names of a CIB. */
export class Names {
  private readonly ids = new Set<string>();
  /** In lower case, because the case of a node name does not matter. */
  private readonly nodes = new Set<string>();

  constructor(cib: Element) {
    for (const element of cib.walk()) {
      if (element.id !== undefined) this.ids.add(element.id);
      const node = element.get('uname');
      if (node !== undefined) this.nodes.add(node.toLowerCase());
    }
  }

  has(name: string): boolean {
    return this.ids.has(name) || this.nodes.has(name.toLowerCase());
  }

  hasPrefix(prefix: string): boolean {
    const lower = prefix.toLowerCase();
    for (const id of this.ids) if (id.startsWith(prefix)) return true;
    for (const node of this.nodes) if (node.startsWith(lower)) return true;
    return false;
  }
}

/** Keeps the names of the session's CIB between keys, and between lines while the configuration is unchanged. */
export class NameCache {
  private current: Promise<Names | undefined> | undefined;
  private last: { readonly version: unknown; readonly names: Names } | undefined;

  constructor(private readonly session: Session) {}

  /** The configuration may have changed. */
  expire(): void {
    this.current = undefined;
  }

  /** @returns undefined if the CIB cannot be read */
  get(): Promise<Names | undefined> {
    this.current ??= this.load().catch(ignoreCibError);
    return this.current;
  }

  private async load(): Promise<Names | undefined> {
    const { isConfiguring, openWorkspace, env } = this.session;
    if (isConfiguring && openWorkspace) return this.of(openWorkspace.revision, async () => openWorkspace.cib);
    // The session's connection belongs to its commands, which must not wait for this query.
    const client = await queryingCib({ ...env });
    try {
      const query = async (noChildren: boolean) =>
        (await client.call({ operation: 'query', options: { noChildren } })).output;
      // An editor can change a file and leave its epoch.
      const root = client.backend === 'live' ? await query(true) : undefined;
      return await this.of(root ? `${root.get('admin_epoch')}.${root.get('epoch')}` : {}, () => query(false));
    } finally {
      await client.close();
    }
  }

  private async of(version: unknown, read: () => Promise<Element | undefined>): Promise<Names | undefined> {
    if (this.last?.version !== version) {
      const cib = await read();
      this.last = cib && { version, names: new Names(cib) };
    }
    return this.last?.names;
  }
}
