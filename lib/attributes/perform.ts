import { posixPattern } from '../../cib/posix/pattern.js';
import { CibError } from '../../cib/result/error.js';
import type { SyncPoint } from '../clients/attributes/attributes.js';
import type { CibClient } from '../clients/cib/client.js';
import { findElements } from '../clients/cib/find.js';
import type { CommandResult } from '../command/command.js';
import type { Context } from '../command/context.js';
import type { Attribute } from './attribute.js';
import { connect, Failure } from './client.js';
import { deleteAttribute, effectiveAttribute, type Log, updateAttribute } from './edit.js';
import { findNode, targetNode } from './node.js';
import { type AttributeLocation, attributesPath, type Selection } from './place.js';

/** A request of `crm_attribute`, or of a tool that wraps it. */
export interface AttributeRequest {
  readonly command: 'query' | 'update' | 'delete';
  readonly name?: string | undefined;
  readonly id?: string | undefined;
  /** Selects names by POSIX extended regular expression, instead of `name`. */
  readonly pattern?: string | undefined;
  /** The new value; required by update. */
  readonly value?: string | undefined;
  /** The result of a query if the attribute does not exist. */
  readonly default?: string | undefined;
  /** A query prints only the value, so its caller expects a single one. */
  readonly quiet?: boolean;
  readonly node?: string | undefined;
  /** Section, or lifetime of a node attribute: `forever` or `reboot`. */
  readonly type?: string | undefined;
  readonly setName?: string | undefined;
  readonly utilization?: boolean;
  /** The name is that of a promotion score. */
  readonly promotion?: boolean;
  /** Applies only to changes that go through the attribute manager. */
  readonly wait?: SyncPoint | undefined;
}

export interface AttributeReport {
  readonly attributes: readonly Attribute[];
  /** Informational lines for text output. */
  readonly notes: readonly string[];
}

const PROGRAM = 'crm_attribute';

/** Perform a request. Error messages have the prefix `crm_attribute`, also in its wrappers. */
export async function performAttribute(
  request: AttributeRequest,
  context: Context,
): Promise<CommandResult<AttributeReport>> {
  const errors: string[] = [];
  const notes: string[] = [];
  const attributes: Attribute[] = [];
  const log: Log = {
    note: (line) => notes.push(line),
    warn: (line) => errors.push(`warning: ${line}`),
    error: (line) => errors.push(line),
  };
  try {
    const client = await connect(context, PROGRAM);
    const job = await prepare(client, request, context);
    if (request.command === 'query') attributes.push(...(await find(job, log)));
    else if (!(await sendToAttributeManager(job, context)))
      await (request.command === 'update' ? update(job, log) : remove(job, log));
    if (request.command === 'update') await checkValue(job, context);
    return { value: { attributes, notes }, errors };
  } catch (error) {
    if (error instanceof Failure) return error.outcome;
    if (!(error instanceof CibError)) throw error;
    const hint = "Please choose from one of the matches below and supply the 'id' with --attr-id";
    const message = error.code === 'ENOTUNIQ' ? hint : `Error performing operation: ${error.rc.description}`;
    if (error.code === 'no_quorum') errors.push(error.message);
    return {
      exit: error.rc.exit,
      value: { attributes, notes },
      errors: [...errors, `${PROGRAM}: ${message}`, ...(context.verbosity > 0 ? error.details : [])],
    };
  }
}

async function checkValue(
  { request: { name = '', value = '', utilization }, scope }: Job,
  context: Context,
): Promise<void> {
  const { placeInSection, warnOfInvalidValue } = await import('../command/option-values.js');
  const place = utilization ? { set: 'utilization' } : placeInSection(scope.toLowerCase());
  if (place) warnOfInvalidValue(context, place, name, value);
}

interface Job {
  readonly client: CibClient;
  readonly request: AttributeRequest;
  /** The section as the user spelled it. */
  readonly scope: string;
  readonly place: AttributeLocation;
  readonly selection: Selection;
  /** The node's name, for a node attribute. */
  readonly node?: string;
}

async function prepare(client: CibClient, request: AttributeRequest, context: Context): Promise<Job> {
  const scope = scopeOf(request);
  const section = scope.toLowerCase() === 'tickets' ? 'tickets' : scope;
  const place: AttributeLocation = {
    section,
    setId: request.setName,
    setType: request.utilization ? 'utilization' : undefined,
  };
  const job = { client, request, scope, selection: { id: request.id, name: request.name } };
  if (/^(?:tickets|crm_config|op_defaults|rsc_defaults)$/i.test(section)) return { ...checkOptions(job), place };
  const name = await targetNode(request.node, context);
  try {
    const node = await findNode(client, name);
    return {
      ...checkOptions(job),
      place: { ...place, nodeId: node.id, remote: node.remote },
      node: node.remote ? node.id : name,
    };
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    throw failure(error.rc.exit, `Could not map name=${name} to a UUID`);
  }
}

/**
 * Send a change of a transient attribute to the attribute manager, which replicates it and writes the CIB.
 * @returns false if the caller has to write the CIB itself
 */
async function sendToAttributeManager({ client, request, place, node }: Job, context: Context): Promise<boolean> {
  if (client.backend !== 'live' || place.section.toLowerCase() !== 'status') return false;
  try {
    const attributes = await context.attributes();
    const { command, name, pattern, value = '', setName, utilization, wait } = request;
    const change = {
      name: name ?? pattern ?? '',
      pattern: name === undefined,
      node,
      remote: place.remote,
      value: command === 'delete' ? undefined : value,
      set: { id: setName, ...(utilization && { type: 'utilization' as const }) },
    };
    await attributes.update([change], wait).finally(() => attributes.close());
    return true;
  } catch (error) {
    if (error instanceof CibError && error.code === 'ENOTCONN') return false;
    throw error;
  }
}

const failure = (exit: CommandResult<never>['exit'] & string, message: string): Failure =>
  new Failure({ exit, errors: [`${PROGRAM}: ${message}`] });

function scopeOf({ type, promotion, node }: AttributeRequest): string {
  if (type === undefined) return promotion ? 'status' : node === undefined ? 'crm_config' : 'nodes';
  const lifetime = type.toLowerCase();
  return lifetime === 'reboot' ? 'status' : lifetime === 'forever' ? 'nodes' : type;
}

/** As in Pacemaker, conflicting options are reported only after connecting to the CIB and looking up the node. */
function checkOptions<T extends { readonly request: AttributeRequest }>(job: T): T {
  const { command, name, pattern } = job.request;
  if (command !== 'query' && name === undefined && pattern === undefined) {
    throw failure('USAGE', `Error: must specify attribute name or pattern to ${command}`);
  }
  if (name !== undefined && pattern !== undefined) {
    throw failure('USAGE', 'Error: --name and --pattern cannot be used at the same time');
  }
  if (pattern !== undefined && !posixPattern(pattern)) {
    throw failure('USAGE', `Error: invalid regular expression '${pattern}' for --pattern`);
  }
  return job;
}

async function find({ client, request, scope, place, selection }: Job, log: Log): Promise<Attribute[]> {
  const { pattern, id } = request;
  const { name, quiet = false } = request;
  const found = await findElements(client, attributesPath(place, pattern === undefined ? selection : {}));
  const value =
    (await effectiveAttribute(client, place, selection, found, quiet, log)) ??
    (found.length === 0 ? request.default : undefined);
  if (value !== undefined) return [{ scope, id, name: name ?? pattern, value }];
  if (found.length === 0) throw new CibError('ENXIO');
  const matches = pattern === undefined ? () => true : matcher(pattern);
  const pairs = found.filter((pair) => matches(pair.get('name')));
  // As in Pacemaker, a pattern without a match fails only if there are several attributes.
  if (pairs.length === 0 && found.length > 1) throw new CibError('ENXIO');
  return pairs.map((pair) => ({ scope, id, name: pair.get('name'), value: pair.get('value') }));
}

function matcher(pattern: string): (name: string | undefined) => boolean {
  const regex = posixPattern(pattern);
  return (name) => name !== undefined && regex?.test(name) === true;
}

async function update({ client, request, place, selection }: Job, log: Log): Promise<void> {
  const { value = '' } = request;
  if (request.pattern === undefined) return updateAttribute(client, place, { ...selection, value }, log);
  for (const name of await namesMatching(client, place, request.pattern)) {
    await updateAttribute(client, place, { ...selection, name, value }, log);
  }
}

async function remove({ client, request, place, selection }: Job, log: Log): Promise<void> {
  try {
    if (request.pattern === undefined) return await deleteAttribute(client, place, selection, log);
    for (const name of await namesMatching(client, place, request.pattern)) {
      await deleteAttribute(client, place, { ...selection, name }, log);
    }
  } catch (error) {
    // Deleting a missing attribute succeeds.
    if (!(error instanceof CibError) || error.code !== 'ENXIO') throw error;
  }
}

async function namesMatching(client: CibClient, place: AttributeLocation, pattern: string): Promise<string[]> {
  const found = await findElements(client, attributesPath(place, {}));
  if (found.length === 0) throw new CibError('ENXIO');
  return [...new Set(found.flatMap((pair) => pair.get('name') ?? []))].filter(matcher(pattern));
}
