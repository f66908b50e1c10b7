import { CibError } from '../cib/result/error.js';
import type { LiveClient } from '../lib/clients/cib/client.js';
import { isBound } from '../lib/clients/cib/guard.js';
import { pendingTrial } from '../lib/clients/cib/trial.js';
import { dismissNotices } from '../lib/editing/journal/dropped.js';
import type { Clock } from '../lib/os/time/clock.js';
import type { Need } from '../lib/pcsd/access.js';
import type { Answer, Exchange } from '../lib/pcsd/exchange.js';
import type { PcsdHost, Ran } from '../lib/pcsd/host.js';
import type { ClusterAccess } from './access.js';
import { type Consent, carryOut, commandsOf, type Planner, plan, textOf } from './change/plan.js';
import type { Previews } from './change/previews.js';
import { type ChangeRequest, isChangeRequest, isRevision } from './change/request.js';
import { streamEvents } from './events.js';
import type { ClusterFeeds } from './feeds.js';
import { agentNames, describeAgent } from './look/agents.js';
import { configured } from './look/configured.js';
import { healthOf } from './look/health.js';
import { historyOf } from './look/history.js';
import { incidentsOf } from './look/incidents.js';
import { explained } from './look/why.js';
import { failure, json } from './reply.js';
import { hostsKnownTo } from './via.js';

/** A request of somebody who has logged in, and what it is answered with. */
export interface Visit {
  /** As whom the CIB is asked; undefined: as this process. */
  readonly as: string | undefined;
  readonly exchange: Exchange;
  readonly access: ClusterAccess;
  readonly feeds: ClusterFeeds;
  readonly previews: Previews;
  readonly clock: Clock;
  /** Checks the session and a pcsd permission as they are now. */
  may(need: Need): boolean;
  start(node: string | undefined, host: PcsdHost): Promise<Ran>;
}

/** What is behind an address: read by GET, or done by POST. */
export interface Route {
  readonly method: 'GET' | 'POST';
  run(visit: Visit): Promise<Answer | undefined> | Answer | undefined;
}

/** Answer with what is found in the CIB as the user sees it. */
const reading = (find: (client: LiveClient, query: URLSearchParams, visit: Visit) => Promise<unknown>): Route => ({
  method: 'GET',
  run: (visit) =>
    withClient(visit, 'web page', async (client) => json(await find(client, visit.exchange.query, visit))),
});

async function withClient(
  { access, as }: Visit,
  command: string,
  use: (client: LiveClient) => Promise<Answer>,
): Promise<Answer> {
  let client: LiveClient | undefined;
  try {
    client = await access.cib(as, command);
    return await use(client);
  } catch (error) {
    if (error instanceof CibError) return failure(error.code === 'EACCES' ? 403 : 400, textOf(error));
    throw error;
  } finally {
    await client?.close();
  }
}

/** Something that changes the cluster is asked for. */
const changing = (
  use: (client: LiveClient, request: ChangeRequest, consent: Consent, visit: Visit) => Promise<Answer>,
): Route => ({
  method: 'POST',
  async run(visit) {
    const { request, digest, force } = (await sentBy(visit.exchange)) as Readonly<Record<string, unknown>>;
    if (!isChangeRequest(request)) return failure(400, 'Invalid change request.');
    const consent = { digest: String(digest), force: force === true };
    // What is told in the history
    return withClient(visit, commandsOf(request).join('; '), (client) => use(client, request, consent, visit));
  },
});

/** Something is done about a revision, which the page names. */
const resolving = (command: string, use: (client: LiveClient, revision: string) => Promise<unknown>): Route => ({
  method: 'POST',
  async run(visit) {
    const { revision } = (await sentBy(visit.exchange)) as { revision?: unknown };
    if (!isRevision(revision)) return failure(400, 'Invalid revision.');
    return withClient(visit, command, async (client) => {
      await use(client, revision);
      visit.feeds.changed();
      return json({});
    });
  },
});

/** A page that is out of date must not confirm a commit that it has never shown. */
async function confirm(client: LiveClient, revision: string): Promise<void> {
  if ((await pendingTrial(client))?.revision !== revision) {
    throw new CibError('ENXIO', `Cannot confirm: commit ${revision} is not awaiting confirmation`);
  }
  await client.call({ operation: 'confirm' });
}

const plannerOf = ({ previews, clock, may }: Visit): Planner => ({ previews, now: clock.now, mayGrant: may('grant') });

/** Below `/page`. */
export const ROUTES: Readonly<Record<string, Route>> = {
  events: {
    method: 'GET',
    run({ as, exchange, feeds, clock, may }) {
      streamEvents(exchange, feeds.of(as), clock, () => may('read'));
      return undefined;
    },
  },
  state: { method: 'GET', run: async ({ as, feeds }) => json(await feeds.of(as).current()) },
  /** Hosts through which other clusters can be seen. */
  hosts: { method: 'GET', run: ({ exchange }) => json(hostsKnownTo(exchange.host)) },
  why: reading((client, query, { clock }) => explained(client, query.get('resource') ?? '', clock.now())),
  configured: reading((client, query) => configured(client, query.get('id') ?? '')),
  history: reading((client) => historyOf(client)),
  health: reading((_client, _query, { exchange, as }) => healthOf(exchange.host, as, 'cib')),
  /** Logs and scheduler inputs are not filtered by ACLs. */
  incidents: reading(async (client, _query, { exchange }) => {
    if (await isBound(client)) throw new CibError('EACCES', 'Incidents are not available to users whom ACLs restrict.');
    return incidentsOf(exchange.host);
  }),
  /** It queries nodes and fence devices with the rights of pcsd. */
  rehearse: {
    method: 'POST',
    run: (visit) =>
      withClient(visit, 'health check', async (client) =>
        (await isBound(client))
          ? failure(403, 'The full check is not available to users whom ACLs restrict.')
          : json(await healthOf(visit.exchange.host, visit.as, 'nodes')),
      ),
  },
  agents: { method: 'GET', run: () => json(agentNames(process.env)) },
  agent: reading((_, query) => describeAgent(query.get('name') ?? '', process.env)),
  /** Nobody there can be asked who may: the cluster does not run. */
  start: {
    method: 'POST',
    async run({ exchange, start }) {
      const { node } = (await sentBy(exchange)) as { node?: unknown };
      const { status, output } = await start(typeof node === 'string' ? node : undefined, exchange.host);
      return status === 0 ? json({}) : failure(400, output.trim());
    },
  },
  confirm: resolving('crm cib confirm', confirm),
  dismiss: resolving('crm cib dismiss', dismissNotices),
  plan: changing(async (client, request, _, visit) => json(await plan(client, request, plannerOf(visit)))),
  apply: changing(async (client, request, consent, visit) =>
    json(await carryOut(client, request, consent, plannerOf(visit))),
  ),
};

/** What a request has sent as JSON; an empty object if it is none. */
export async function sentBy(exchange: Exchange, largest?: number): Promise<object> {
  try {
    const sent: unknown = JSON.parse(await exchange.body(largest));
    return typeof sent === 'object' && sent !== null ? sent : {};
  } catch (error) {
    if (error instanceof SyntaxError) return {};
    throw error;
  }
}
