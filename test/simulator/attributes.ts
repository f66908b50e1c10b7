import { AttributesDriver } from '../../daemon/attributes/driver.js';
import type { Write, WrittenValue } from '../../daemon/attributes/writes.js';
import type { AttributeValue } from '../../lib/clients/attributes/attributes.js';
import type { Membership } from '../../lib/clients/membership/membership.js';
import type { Host } from './host.js';

/** The status section of a CIB that all nodes see at once, as far as attributes are in it. */
export class FakeStatus {
  private readonly values = new Map<string, WrittenValue>();

  /** @param names of the nodes, by id */
  constructor(private readonly names: ReadonlyMap<string, string>) {}

  write({ erased, values }: Write): void {
    for (const [key, { nodeId }] of this.values)
      if (erased.includes(this.names.get(nodeId) ?? nodeId)) this.values.delete(key);
    for (const value of values) {
      const key = `${value.nodeId} ${value.setId} ${value.name}`;
      if (value.value === undefined) this.values.delete(key);
      else this.values.set(key, value);
    }
  }

  /** `NAME[NODE]=VALUE`, sorted. */
  get lines(): string[] {
    return [...this.values.values()]
      .map(({ name, nodeId, value }) => `${name}[${this.names.get(nodeId) ?? nodeId}]=${value}`)
      .sort();
  }
}

/** The attribute manager of a simulated node. */
export class FakeAttributes {
  private constructor(private readonly driver: AttributesDriver) {}

  static async start(
    host: Host,
    membership: Membership,
    pid: number,
    isRespawned: boolean,
    write: (write: Write) => Promise<void>,
  ): Promise<FakeAttributes> {
    const { clock } = host;
    return new FakeAttributes(
      await AttributesDriver.start({
        membership,
        clock,
        pid,
        isRespawned,
        write,
        log: () => {},
        standAlone: false,
        findRemote: async () => undefined,
      }),
    );
  }

  set(name: string, value: string | undefined, node?: string, dampening = 0): void {
    const update = { name, value, node, dampening };
    void this.driver.ask({ kind: 'update', updates: [update], wait: 'no' }, 'simulator');
  }

  /** Settles when all managers have confirmed the value. */
  async setEverywhere(name: string, value: string): Promise<void> {
    await this.driver.ask({ kind: 'update', updates: [{ name, value }], wait: 'cluster' }, 'simulator');
  }

  values(names: readonly string[]): string[] {
    return names
      .flatMap((name) => {
        try {
          return this.driver.ask({ kind: 'query', name }, 'simulator') as readonly AttributeValue[];
        } catch {
          return [];
        }
      })
      .map(({ name, node, value }) => `${name}[${node}]=${value}`)
      .sort();
  }

  stop(): void {
    this.driver.stop();
  }
}
