import type { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import type { Interest } from '../../lib/clients/cib/client.js';
import { concerns } from '../../lib/clients/cib/touches.js';

/** A longer patchset is sent to all subscribers, because parsing it would delay other clients. */
const MAX_FILTERED_LENGTH = 64 * 1024;

/** Filters notifications by each subscriber's interests, so that a change does not wake every daemon on every node. */
export class Interests {
  private readonly byClient = new Map<number, readonly Interest[]>();

  /** @param interest all changes if absent */
  add(client: number, interest: Interest = {}): void {
    const before = interest.replaces ? [] : (this.byClient.get(client) ?? []);
    this.byClient.set(client, [...before, interest]);
  }

  forget(client: number): void {
    this.byClient.delete(client);
  }

  /**
   * @param text a v2 patchset
   * @param isRoutine a daemon has changed only the status; this common case can often be filtered without parsing
   */
  concerned(clients: readonly number[], text: string, isRoutine = false): readonly number[] {
    let patch: Element | undefined;
    const matches = (interest: Interest): boolean => {
      const { parts, skipsRoutine } = interest;
      if (isRoutine && (skipsRoutine || parts?.every((part) => part.startsWith('configuration')))) return false;
      if (!parts || text.length > MAX_FILTERED_LENGTH) return true;
      patch ??= parseXml(text);
      return concerns(patch, interest);
    };
    return clients.filter((client) => this.byClient.get(client)?.some(matches) ?? true);
  }
}
