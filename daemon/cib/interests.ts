import type { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import type { Interest } from '../../lib/clients/cib/client.js';
import { concerns } from '../../lib/clients/cib/touches.js';

/** Characters of a patchset beyond which it is sent to all: to look into it would hold up others. */
const LARGE = 64 * 1024;

/** Which subscribers a change concerns: a daemon that it does not concern need not wake for it, on each node. */
export class Interests {
  private readonly named = new Map<number, readonly Interest[]>();

  /** @param interest all changes if absent */
  add(client: number, interest: Interest = {}): void {
    const before = interest.replaces ? [] : (this.named.get(client) ?? []);
    this.named.set(client, [...before, interest]);
  }

  forget(client: number): void {
    this.named.delete(client);
  }

  /**
   * @param text a v2 patchset
   * @param isRoutine a daemon has changed only the status; most changes are such, and need no parsing here
   */
  concerned(clients: readonly number[], text: string, isRoutine = false): readonly number[] {
    let patch: Element | undefined;
    const matches = (interest: Interest): boolean => {
      const { parts, skipsRoutine } = interest;
      if (isRoutine && (skipsRoutine || parts?.every((part) => part.startsWith('configuration')))) return false;
      if (!parts || text.length > LARGE) return true;
      patch ??= parseXml(text);
      return concerns(patch, interest);
    };
    return clients.filter((client) => this.named.get(client)?.some(matches) ?? true);
  }
}
