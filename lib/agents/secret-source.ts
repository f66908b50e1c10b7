/** Gets the values of an action's secrets. See docs/design/secrets.md. */
import { SECRET } from '../../cib/options/secrets.js';
import { ignoreCibError } from '../../cib/result/error.js';
import type { CibClient } from '../clients/cib/client.js';
import { readSecrets, type SecretsReply } from '../clients/cib/secrets.js';
import type { Clock } from '../os/time/clock.js';

/**
 * - `start`: a start or probe, which must not run without the current value.
 * - `monitor`: a recurring action, which is not worth a multicast.
 * - `other`: an action that recovery may need.
 */
export type Purpose = 'start' | 'monitor' | 'other';

export interface SecretQuery {
  readonly resource: string;
  /** This node's name. */
  readonly node: string | undefined;
  readonly parameters: Readonly<Record<string, string>>;
  readonly purpose: Purpose;
}

/** By parameter. It lacks the secrets that are not available. */
export type SecretValues = Readonly<Record<string, string>>;

export interface SecretLookup {
  readonly values: SecretValues;
  /** The cluster has no set, so another node may have a value that this one lacks. */
  readonly isFromFiles: boolean;
}

export interface SecretSourceOptions {
  readonly clock: Clock;
  /** Returns the connection, or makes a new one. Undefined for a daemon that runs without a CIB manager. */
  readonly connect: (() => Promise<CibClient>) | undefined;
  /** A remote node's files are no copy of the cluster's secrets. */
  readonly isRemote?: boolean;
  /** The value in this node's own files. */
  readFile(resource: string, name: string): string | undefined;
}

/** Longer than a round that has to exclude a silent CIB manager. */
const START_TIMEOUT_MS = 30_000;
const QUERY_TIMEOUT_MS = 500;
const RETRY_INTERVAL_MS = 200;

export const secretNamesIn = (parameters: Readonly<Record<string, string>>): string[] =>
  Object.keys(parameters).filter((name) => parameters[name] === SECRET);

export class SecretSource {
  /** By resource and parameter. An action may have been scheduled before its secret was deleted. */
  private readonly lastKnown = new Map<string, string>();

  constructor(private readonly options: SecretSourceOptions) {}

  async valuesOf(query: SecretQuery): Promise<SecretValues | undefined> {
    return (await this.lookUp(query))?.values;
  }

  /** @returns undefined if a start has to be put off, because the CIB manager has not answered */
  async lookUp(query: SecretQuery): Promise<SecretLookup | undefined> {
    const reply = await this.reply(query.resource, query.purpose);
    if (!reply && query.purpose === 'start') return undefined;
    const entries = secretNamesIn(query.parameters).flatMap((name) => {
      const key = `${query.resource}/${name}`;
      const value = this.choose(query, name, reply, this.lastKnown.get(key));
      if (value === undefined) return [];
      this.lastKnown.set(key, value);
      return [[name, value]];
    });
    return { values: Object.fromEntries(entries), isFromFiles: !reply?.secrets };
  }

  private choose(
    { resource, node = '', purpose }: SecretQuery,
    name: string,
    reply: SecretsReply | undefined,
    last: string | undefined,
  ): string | undefined {
    const { isRemote, readFile } = this.options;
    const current = reply?.secrets?.find((secret) => secret.name === name)?.value;
    if (current !== undefined) return current;
    // A stop that fails with an outdated value would get the node fenced.
    if (purpose !== 'monitor' && reply?.outdatedOn?.includes(node)) return undefined;
    if (purpose === 'start') return readFile(resource, name);
    return (isRemote && (!reply || reply.secrets) ? last : undefined) ?? readFile(resource, name) ?? last;
  }

  private async reply(resource: string, purpose: Purpose): Promise<SecretsReply | undefined> {
    if (purpose === 'start') return this.ask(resource, true, START_TIMEOUT_MS);
    const ordered = purpose === 'other' ? await this.ask(resource, true, QUERY_TIMEOUT_MS) : undefined;
    return ordered ?? this.ask(resource, false, QUERY_TIMEOUT_MS);
  }

  /** Repeats a query that fails, as it can when the members change. */
  private ask(resource: string, isOrdered: boolean, timeoutMs: number): Promise<SecretsReply | undefined> {
    const { clock, connect } = this.options;
    if (!connect) return Promise.resolve({});
    return new Promise((resolve, reject) => {
      let isOver = false;
      const cancel = clock.after(timeoutMs, () => {
        isOver = true;
        resolve(undefined);
      });
      const attempt = async (): Promise<void> => {
        const reply = await connect()
          .then((client) => readSecrets(client, { step: 'get', resource, isOrdered }))
          .catch(ignoreCibError);
        if (reply) {
          cancel();
          resolve(reply);
        } else if (!isOver) clock.after(RETRY_INTERVAL_MS, () => attempt().catch(reject));
      };
      attempt().catch(reject);
    });
  }
}
