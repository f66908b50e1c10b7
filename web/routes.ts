import { CibError, ignoreCibError } from '../cib/result/error.js';
import type { LiveClient } from '../lib/clients/cib/client.js';
import { confirmTrial } from '../lib/clients/cib/trial.js';
import { dismissNotices } from '../lib/editing/journal.js';
import { ATTEMPT_ROUTE, remembered } from './attempts.js';
import { type Approval, appliedCommands, applyChange, type Planner, plan, stage } from './change/plan.js';
import { type ChangeRequest, type Choices, isChangeRequest, isRevision } from './change/request.js';
import { discardShadow, UserShadow } from './change/shadow.js';
import { EDITOR_ROUTES } from './editor/routes.js';
import { streamEvents } from './events.js';
import { agentNames, describeAgent } from './queries/agents.js';
import { configured, configuredProperties } from './queries/configured.js';
import { type DraftSummary, draftSummary } from './queries/draft.js';
import { healthOf } from './queries/health.js';
import { historyOf } from './queries/history.js';
import { incidentsOf } from './queries/incidents.js';
import { logsOf } from './queries/logs.js';
import { rightsOf } from './queries/rights.js';
import { explainPlacement } from './queries/why.js';
import { failure, json } from './reply.js';
import {
  failureOf,
  jsonBodyOf,
  queryRoute,
  type Route,
  type RouteContext,
  refuseRestricted,
  respond,
} from './route.js';
import { STOP_ROUTE } from './stop.js';
import { hostsKnownTo } from './via.js';

/** A route that takes a change request. */
const changeRoute = (
  use: (client: LiveClient, request: ChangeRequest, approval: Approval, context: RouteContext) => Promise<unknown>,
  { writes = false } = {},
): Route => ({
  method: 'POST',
  async run(context) {
    const { request, digest, force, override, comment } = (await jsonBodyOf(context.exchange)) as Readonly<
      Record<string, unknown>
    >;
    if (!isChangeRequest(request)) return failure(400, 'Invalid change request.');
    const approval = {
      digest: String(digest),
      force: force === true,
      ...(Array.isArray(override) && { override }),
      ...(typeof comment === 'string' && { comment: comment.trim() }),
    };
    const connect = (): Promise<LiveClient> => context.access.cib(context.as, 'web page');
    const commands = writes ? await appliedCommands(request, approval, plannerOf(context), connect) : ['web page'];
    return respond(context, commands.join('; '), (client) => use(client, request, approval, context), { request });
  },
});

/** A route that acts on the revision in the request. */
const revisionRoute = (command: string, use: (client: LiveClient, revision: string) => Promise<unknown>): Route => ({
  method: 'POST',
  async run(context) {
    const { revision } = (await jsonBodyOf(context.exchange)) as { revision?: unknown };
    if (!isRevision(revision)) return failure(400, 'Invalid revision.');
    return respond(context, command, async (client) => {
      await use(client, revision);
      context.feeds.changed();
      return {};
    });
  },
});

const plannerOf = ({ previews, outcomes, access, as, clock, may }: RouteContext): Planner => ({
  follow: (change) => outcomes.follow(as, () => access.cib(as), change),
  previews,
  user: as,
  now: clock.now,
  mayGrant: may('grant'),
});

const summaryFor = (client: LiveClient, { as, clock }: RouteContext, choices?: Choices): Promise<DraftSummary> =>
  draftSummary(client, as, clock.now(), choices);

/** The routes under `/page`. */
export const ROUTES: Readonly<Record<string, Route>> = {
  events: {
    method: 'GET',
    run({ as, exchange, feeds, clock, may }) {
      streamEvents(exchange, feeds.feedFor(as), clock, () => may('read'));
      return undefined;
    },
  },
  state: { method: 'GET', run: async ({ as, feeds }) => json(await feeds.feedFor(as).current()) },
  /** Hosts through which other clusters can be seen. */
  hosts: { method: 'GET', run: ({ exchange }) => json(hostsKnownTo(exchange.host)) },
  why: queryRoute((client, query, { clock, as }) =>
    explainPlacement(client, query.get('resource') ?? '', clock.now(), as),
  ),
  configured: queryRoute((client, query, { as }) => configured(client, query.get('id') ?? '', as), {
    printsData: true,
  }),
  properties: queryRoute((client, _query, { as }) => configuredProperties(client, as), { printsData: true }),
  logs: queryRoute((client, query, { clock, as }) => logsOf(client, query.get('resource') ?? '', clock.now(), as)),
  history: queryRoute((client) => historyOf(client)),
  health: queryRoute((_client, _query, { exchange, as }) => healthOf(exchange.host, as, 'cib')),
  /** Logs and scheduler inputs are not filtered by ACLs. */
  incidents: queryRoute(async (client, query, context) => {
    await refuseRestricted(client, context, 'Incidents are not available to users whom ACLs restrict.');
    return incidentsOf(context.exchange.host, Number(query.get('count')));
  }),
  /** The full health check, which queries nodes and fence devices with pcsd's privileges. */
  rehearse: {
    method: 'POST',
    run: (context) =>
      respond(context, 'health check', async (client) => {
        await refuseRestricted(client, context, 'The full check is not available to users whom ACLs restrict.');
        return healthOf(context.exchange.host, context.as, 'nodes');
      }),
  },
  agents: { method: 'GET', run: () => json(agentNames(process.env)) },
  agent: queryRoute((_, query) => describeAgent(query.get('name') ?? '', process.env)),
  /** ACLs cannot be checked, because the cluster is not running. */
  start: {
    method: 'POST',
    async run({ exchange, start }) {
      const { node } = (await jsonBodyOf(exchange)) as { node?: unknown };
      const { status, output } = await start(typeof node === 'string' ? node : undefined, exchange.host);
      return status === 0 ? json({}) : failure(400, output.trim());
    },
  },
  stop: STOP_ROUTE,
  ...EDITOR_ROUTES,
  confirm: revisionRoute('crm cib confirm', confirmTrial),
  dismiss: revisionRoute('crm cib dismiss', dismissNotices),
  plan: changeRoute((client, request, _, context) => plan(client, request, plannerOf(context))),
  rights: {
    method: 'GET',
    run: (context) => rightsOf(context).then(json, (error: unknown) => failureOf(error)),
  },
  draft: queryRoute((client, _query, context) => summaryFor(client, context)),
  attempt: ATTEMPT_ROUTE,
  stage: remembered(
    changeRoute(async (client, request, _, context) => {
      if (!('lines' in request)) throw new CibError('EINVAL', 'Only edits can be added to a draft.');
      await stage(client, request, plannerOf(context));
      return summaryFor(client, context);
    }),
  ),
  discard: {
    method: 'POST',
    run: (context) =>
      respond(context, 'web page', (client) => discardShadow(context.as).then(() => summaryFor(client, context))),
  },
  drop: {
    method: 'POST',
    async run(context) {
      const { step } = (await jsonBodyOf(context.exchange)) as { step?: unknown };
      if (typeof step !== 'string') return failure(400, 'Invalid id of a change.');
      return respond(context, 'web page', async (client) => {
        await (await UserShadow.open(client, context.as)).drop(step, plannerOf(context));
        return summaryFor(client, context);
      });
    },
  },
  /** The page sends all its choices each time, because the copy is rebased only once they are complete. */
  resolve: {
    method: 'POST',
    async run(context) {
      const choices = (await jsonBodyOf(context.exchange)) as Choices;
      return respond(context, 'web page', async (client) => {
        const shadow = await UserShadow.open(client, context.as);
        await shadow.resolve(choices, new Date(context.clock.now()));
        return summaryFor(client, context, choices);
      });
    },
  },
  outcome: queryRoute(async (client, query, { outcomes, as }) => {
    const progress = await outcomes.progressOf(query.get('id') ?? '', as, Number(query.get('seen')));
    // A verdict quotes exit reasons, so the mask must see the resources.
    if (progress.verdict) await client.call({ operation: 'query', section: 'resources' }).catch(ignoreCibError);
    return progress;
  }),
  apply: remembered(
    changeRoute((client, request, approval, context) => applyChange(client, request, approval, plannerOf(context)), {
      writes: true,
    }),
  ),
};
