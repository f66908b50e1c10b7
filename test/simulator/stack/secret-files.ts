/** The secret of `db` on each simulated node, what its agent does without the right one, and `cibsecret` on them. */
import type { Execution } from '../../../lib/agents/execute.js';
import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import { type Job, SUBCOMMANDS } from '../../../tools/cibsecret/commands.js';
import type { Program } from './crm.js';

const UNREADABLE: Execution = { status: 'done', exit: 2, reason: 'Unable to load CIB secrets' };
const NOT_RUN: Execution = { ...UNREADABLE, status: 'noSecrets', exit: 1 };
const DENIED: Execution = { status: 'done', exit: 1, reason: 'access denied' };

export class SecretFiles {
  /** By node. */
  readonly values: Map<string, string>;
  /** The password that the service accepts. */
  password = 'first';

  /** @param needs the actions, besides the start, in which the agent logs in */
  constructor(
    readonly nodes: readonly string[],
    private readonly needs: { readonly probe: boolean; readonly stop: boolean },
  ) {
    this.values = new Map(nodes.map((node) => [node, this.password]));
  }

  failure(node: string, { action, interval, parameters }: ResourceAction): Execution | undefined {
    const value = this.values.get(node);
    if (parameters['password'] !== 'lrm://' || value === this.password) return undefined;
    const isProbe = action === 'monitor' && interval === 0;
    if ((action === 'stop' && !this.needs.stop) || (isProbe && value && !this.needs.probe)) return undefined;
    if (value) return DENIED;
    return isProbe || action === 'stop' ? NOT_RUN : UNREADABLE;
  }

  /** Runs a subcommand on a node. Its files and SSH are fakes. */
  async cibsecret(program: Program, local: string, down: readonly string[], subcommand: string, value?: string) {
    const { values } = this;
    const reached = this.nodes.filter((node) => node !== local && !down.includes(node));
    const copy = async (): Promise<void> => {
      const own = values.get(local);
      for (const node of reached) own === undefined ? values.delete(node) : values.set(node, own);
    };
    const store = {
      directory: '/secrets',
      fileOf: () => '/secrets/db/password',
      get: () => values.get(local),
      has: () => values.has(local),
      set: (_id: string, _name: string, secret: string) => {
        values.set(local, secret);
        this.password = secret;
      },
      remove: () => values.delete(local),
    };
    const context = { ...program.daemons, now: () => new Date(program.now()), warn() {} };
    const having = async () => reached.find((node) => values.has(node));
    const peers = { reached, missed: down, check: async () => {}, having, run: copy, sync: copy };
    const job = { client: await program.cib(), store, peers, context, note() {} } as unknown as Job;
    await SUBCOMMANDS[subcommand]?.run(job, 'db', 'password', value);
  }
}
