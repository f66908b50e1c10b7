/** Each simulated node's secrets in Pacemaker's layout. */
import type { StoredSecret } from '../../../cib/operations/request.js';
import type { SecretDirectory } from '../../../daemon/cib/secrets/copy.js';

export class SecretFiles {
  readonly byNode = new Map<string, readonly StoredSecret[]>();
  /** The nodes that cannot write them. */
  readonly full = new Set<string>();

  of(node: string): SecretDirectory {
    return {
      readAll: async () => [...(this.byNode.get(node) ?? [])],
      setAside: async () => undefined,
      removeReplaced: async () => {},
      writeAll: async (secrets) => {
        if (this.full.has(node)) throw new Error('ENOSPC');
        this.byNode.set(node, secrets);
      },
    };
  }

  read(node: string, resource: string, name: string): string | undefined {
    return this.byNode.get(node)?.find((each) => each.resource === resource && each.name === name)?.value;
  }
}
