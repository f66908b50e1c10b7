import { CibError } from '../../../cib/result/error.js';
import { isJsonObject, tryParseJson } from '../../os/json.js';
import { type AccessLevel, SUPERUSER, type User } from '../access.js';
import type { HttpResponse } from '../exchange.js';
import { BadRequest, type ItemResult } from '../files.js';
import type { PcsdHost, ProgramResult } from '../host.js';

export type Form = ReadonlyMap<string, string>;

/** A request under `/remote`. */
export interface Route {
  readonly needs: AccessLevel;
  /** A user whom ACLs restrict may use it with `write`, as where they apply to its change. */
  readonly admitsRestricted?: true;
  /** @param user the caller, whose ACLs apply to programs that access the CIB */
  run(form: Form, host: PcsdHost, user: User): Promise<HttpResponse> | HttpResponse;
}

/** Routes by name: `check_host` for `/remote/check_host`. */
export type Routes = Readonly<Record<string, Route>>;

export const ok = (body = ''): HttpResponse => ({ status: 200, body });
export const json = (value: unknown): HttpResponse => ok(JSON.stringify(value));
export const refused = (body: string): HttpResponse => ({ status: 400, body });

/** Runs `pcs` under a user's ACLs. */
export const runPcs = (host: PcsdHost, { name }: User, args: readonly string[]): Promise<ProgramResult> =>
  host.run('pcs', args, name === SUPERUSER ? {} : { user: name });

/** @throws BadRequest unless `data_json` is JSON */
export function dataJsonOf(form: Form): unknown {
  const data = tryParseJson(form.get('data_json') ?? '');
  if (data === undefined) throw new BadRequest('Invalid JSON data');
  return data;
}

/** @throws BadRequest unless `data_json` is an object */
export function dataOf(form: Form): Readonly<Record<string, unknown>> {
  const data = dataJsonOf(form);
  if (!isJsonObject(data)) throw new BadRequest("should be 'Hash'");
  return data;
}

/**
 * The items of `data_json` by their keys.
 * @throws BadRequest
 */
export function itemsOf(form: Form): ReadonlyMap<string, Readonly<Record<string, unknown>>> {
  const items = Object.entries(dataOf(form));
  const wrong = items.find(([, item]) => typeof item !== 'object' || item === null);
  if (wrong) throw new BadRequest(`file (key: ${wrong[0]}): should be 'Hash'`);
  return new Map(items as [string, Record<string, unknown>][]);
}

export const results = (key: string, items: ReadonlyMap<string, ItemResult>): HttpResponse =>
  json({ [key]: Object.fromEntries(items) });

/**
 * Decodes a base64 form field.
 * @throws BadRequest
 */
export function decoded(form: Form, name: string): Buffer {
  const text = (form.get(name) ?? '').replace(/\s/g, '');
  if (text === '' || !/^[A-Za-z0-9+/]+={0,2}$/.test(text)) throw new BadRequest(`'${name}' is not valid base64`);
  return Buffer.from(text, 'base64');
}

/** Runs an authorized request, and turns expected errors into status 400. */
export async function runRoute(route: Route, form: Form, host: PcsdHost, user: User): Promise<HttpResponse> {
  try {
    return await route.run(form, host, user);
  } catch (error) {
    if (error instanceof BadRequest) return refused(`Invalid input data format: ${error.message}`);
    if (error instanceof CibError) return refused(error.message);
    throw error;
  }
}
