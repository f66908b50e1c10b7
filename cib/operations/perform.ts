import { Cib } from '../document/cib.js';
import { Editor } from '../document/editor.js';
import { isNewerFeatureSet } from '../document/empty.js';
import { CibError } from '../result/error.js';
import { compareSchemas } from '../schema/versions.js';
import type { Element } from '../xml/element.js';
import { isPlain, loadEngine } from '../xpath/select.js';
import type { Access, PerformEnv, Upgraded } from './environment.js';
import { keepMaskedValues } from './masks.js';
import type { QueryOperation, UpdateContext, UpdateOperation } from './operation.js';
import type { Request, Version } from './request.js';
import { isChange, isForTransactions, keepsVersion, OPERATIONS } from './table.js';
import { advance, checkAdvance, checkRange, restart, setOrigin } from './version.js';

/** The result of a request. */
export interface OperationOutput {
  /** A query's result. It may share nodes with the CIB, so copy or consume it before the next change. */
  readonly output?: Element | undefined;
  /** Version of the CIB afterwards. */
  readonly version: Version;
  /** Version before. */
  readonly from: Version;
  /** The edit log, which yields the patchset. Absent if nothing changed. */
  readonly edits?: Editor;
}

/**
 * Perform one request atomically on a CIB in memory. Do not touch the CIB until the promise settles. It waits only for
 * the hooks of `env`, and for the first load of the XPath engine.
 * @throws CibError of the operation, `EACCES`, `old_data`, `schema_validation`, and what the hooks throw
 */
export async function perform(cib: Cib, request: Request, env: PerformEnv): Promise<OperationOutput> {
  return performNow(cib, request, env);
}

/**
 * Like `perform`, but synchronous if there is nothing to wait for, which saves most requests the cost of promises. It
 * may therefore throw or reject.
 */
export function performNow(cib: Cib, request: Request, env: PerformEnv): OperationOutput | Promise<OperationOutput> {
  const loading = needsEngine(request) ? loadEngine() : undefined;
  const begin = () =>
    then(request.origin && env.access?.(cib, request.origin), (access) => run(cib, request, env, access));
  return loading ? loading.then(begin) : begin();
}

const needsEngine = (request: Request): boolean =>
  (request.xpath !== undefined && !isPlain(request.xpath)) || (request.requests?.some(needsEngine) ?? false);

/** Like `Promise.then`, but synchronous for a plain value. */
function then<A, B>(value: A | Promise<A>, next: (value: A) => B | Promise<B>): B | Promise<B> {
  return value instanceof Promise ? value.then(next) : next(value);
}

function run(
  cib: Cib,
  request: Request,
  env: PerformEnv,
  access: Access | undefined,
): OperationOutput | Promise<OperationOutput> {
  if (isChange(request.operation)) return change(cib, request, env, access);
  const operation = OPERATIONS[request.operation];
  if (!operation) throw new CibError('EPROTONOSUPPORT');
  const from = cib.version;
  return { output: read(cib, request, operation as QueryOperation, access), version: from, from };
}

function read(cib: Cib, request: Request, operation: QueryOperation, access: Access | undefined): Element | undefined {
  if (!access) return operation.run({ cib, request });
  const root = access.readable();
  if (!root) throw new CibError('EACCES');
  const view = new Cib(root);
  view.budget = access.budget(request);
  return operation.run({ cib: view, request });
}

function change(
  cib: Cib,
  request: Request,
  env: PerformEnv,
  access: Access | undefined,
): OperationOutput | Promise<OperationOutput> {
  // Reject read-only users early. A request by XPath may match nothing, and then succeed.
  if (access && !access.writes && request.xpath === undefined) throw new CibError('EACCES');
  const editor = new Editor(cib, access !== undefined);
  const from = cib.version;
  const rollBack = (error: unknown): never => {
    cib.budget = undefined;
    editor.rollback();
    throw error;
  };
  const check = () => {
    cib.budget = undefined;
    if (editor.dirty && (editor.changesConfiguration || access)) keepMaskedValues(editor, env.reading);
    access?.check(editor);
    if (!editor.dirty) return undefined;
    // Even edits that cancel out would increment the version, and could start a trial.
    if (access && !access.writes) throw new CibError('EACCES');
    env.checkStorable?.(editor, request.origin);
    finishChange(editor, from, request, env);
    return isStatusOnly(request) && editor.changesStatusOnly ? undefined : env.validate?.(cib, editor);
  };
  const finish = (): OperationOutput => {
    const { version } = cib;
    if (!editor.dirty) return { version, from };
    if (!request.options?.dryRun) return { version, from, edits: editor };
    editor.rollback();
    return { version, from };
  };
  try {
    cib.budget = access?.budget(request);
    const checking = then(edit(editor, request, env, access), check);
    if (checking) return checking.then(finish, rollBack);
  } catch (error) {
    rollBack(error);
  }
  return finish();
}

function edit(editor: Editor, request: Request, env: PerformEnv, access?: Access): undefined | Promise<void> {
  const { cib } = editor;
  if (request.operation === 'transaction') return editAll(editor, request.requests ?? [], env, access);
  if (request.operation === 'upgrade') return editByUpgrade(editor, request, env);
  (OPERATIONS[request.operation] as UpdateOperation).run({ cib, editor, request, access });
  return undefined;
}

async function editAll(
  editor: Editor,
  requests: readonly Request[],
  env: PerformEnv,
  access: Access | undefined,
): Promise<void> {
  const { cib } = editor;
  for (const part of requests) {
    if (!isForTransactions(part.operation)) throw new CibError('ENOTSUP');
    const from = cib.version;
    await edit(editor, part, env, access);
    // Pacemaker increments the version for each part, and then for the whole. Under ACLs that would count as the user's
    // edit, and reveal to the next part whether a hidden value was guessed.
    if (editor.dirty && !access) finishChange(editor, from, part, env);
  }
}

async function editByUpgrade(editor: Editor, request: Request, env: PerformEnv): Promise<void> {
  const { cib } = editor;
  if (!env.upgrade) throw new CibError('EPROTONOSUPPORT');
  applyUpgraded({ cib, editor, request }, await env.upgrade(cib.root, request.schema));
}

/** Check the feature set and version after a change, then increment the version and record the origin. */
function finishChange(editor: Editor, from: Version, request: Request, env: PerformEnv): void {
  const { cib } = editor;
  const features = cib.root.get('crm_feature_set');
  if (env.checkFeatureSet && features !== undefined && isNewerFeatureSet(features)) {
    throw new CibError('EPROTONOSUPPORT');
  }
  checkRange(editor);
  checkAdvance(from, cib.version);
  if (!keepsVersion(request.operation)) advance(editor);
  if (editor.changesConfiguration && !request.options?.noModificationTime) setOrigin(editor, env.now, request.origin);
}

/** Whether a request addresses only the status, which needs no validation. The caller also checks the actual edits. */
function isStatusOnly({ section, requests }: Request): boolean {
  return requests ? requests.every(isStatusOnly) : section?.toLowerCase() === 'status';
}

/** Replace the CIB with its upgraded copy. A newer schema starts a new admin_epoch. */
function applyUpgraded({ cib, editor }: UpdateContext, { root, error }: Upgraded): void {
  const original = cib.schema;
  editor.become(cib.root, root);
  if (compareSchemas(cib.schema, original) > 0) restart(editor);
  else if (error) throw error;
}
