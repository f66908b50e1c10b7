import { CibError } from '../cib/result/error.js';
import type { LiveClient } from '../lib/clients/cib/client.js';
import { isSubjectToAcls } from '../lib/clients/cib/guard.js';
import { withClient } from '../lib/clients/with-client.js';
import { maskedData } from '../lib/command/mask.js';
import { tryParseJson } from '../lib/os/json.js';
import type { Clock } from '../lib/os/time/clock.js';
import type { AccessLevel, User } from '../lib/pcsd/access.js';
import type { Exchange, HttpResponse } from '../lib/pcsd/exchange.js';
import type { PcsdHost, ProgramResult } from '../lib/pcsd/host.js';
import type { ClusterAccess } from './access.js';
import type { Outcomes } from './change/outcomes.js';
import { textOf } from './change/plan.js';
import type { Previews } from './change/previews.js';
import type { ChangeRequest } from './change/request.js';
import type { ClusterFeeds } from './feeds.js';
import { maskOf } from './mask.js';
import { failure, json } from './reply.js';
import { failingAfterUnstored } from './unstored.js';

/** Runs `pcs cluster stop` for a node, with these options. */
export type Stop = (node: string, options: readonly string[], user: User, host: PcsdHost) => Promise<ProgramResult>;

/** An authenticated request and the services that its route needs. */
export interface RouteContext {
  readonly user: User;
  /** The user whose ACLs apply; undefined for this process's own rights. */
  readonly as: string | undefined;
  readonly exchange: Exchange;
  readonly access: ClusterAccess;
  readonly feeds: ClusterFeeds;
  readonly previews: Previews;
  readonly outcomes: Outcomes;
  readonly clock: Clock;
  /** Checks the session and a pcsd permission as they are now. */
  may(level: AccessLevel): boolean;
  start(node: string | undefined, host: PcsdHost): Promise<ProgramResult>;
  /** Undefined if this server cannot control the cluster's services. */
  readonly stop: Stop | undefined;
}

/** GET requires the read permission, and POST the write permission. */
export interface Route {
  readonly method: 'GET' | 'POST';
  run(context: RouteContext): Promise<HttpResponse | undefined> | HttpResponse | undefined;
}

/** A route that reads the CIB under the user's ACLs. */
export const queryRoute = (
  find: (client: LiveClient, query: URLSearchParams, context: RouteContext) => Promise<unknown>,
  { printsData = false } = {},
): Route => ({
  method: 'GET',
  run: (context) =>
    respond(context, 'web page', (client) => find(client, context.exchange.query, context), { printsData }),
});

/**
 * Masks the answer and its errors.
 * @param printsData the answer is masked by name, and forms send it back
 */
export async function respond(
  { access, as }: RouteContext,
  command: string,
  use: (client: LiveClient) => Promise<unknown>,
  { request, printsData }: { readonly request?: ChangeRequest; readonly printsData?: boolean } = {},
): Promise<HttpResponse> {
  const mask = maskOf(request);
  try {
    const answer = await withClient(access.cib(as, command), (client) =>
      failingAfterUnstored(() => use(mask.watching(client))),
    );
    return json(printsData ? answer : maskedData(answer, mask.hide));
  } catch (error) {
    return failureOf(error, mask.hide);
  }
}

/**
 * For routes that use pcsd's privileges, to which no ACL applies. A server with its user's own rights has none to lend.
 * @throws CibError `EACCES` with the text
 */
export async function refuseRestricted(client: LiveClient, { as }: RouteContext, text: string): Promise<void> {
  if (as !== undefined && (await isSubjectToAcls(client))) throw new CibError('EACCES', text);
}

/** The response to an expected failure. Any other is thrown again. */
export function failureOf(error: unknown, hide = (text: string): string => text): HttpResponse {
  if (error instanceof CibError) return failure(error.code === 'EACCES' ? 403 : 400, hide(textOf(error)));
  throw error;
}

/** The request's JSON body, or an empty object if it is invalid. */
export async function jsonBodyOf(exchange: Exchange, maxBytes?: number): Promise<object> {
  const sent = tryParseJson(await exchange.body(maxBytes));
  return typeof sent === 'object' && sent !== null ? sent : {};
}
