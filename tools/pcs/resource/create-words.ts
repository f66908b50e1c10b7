import type { PcsContext } from '../cli/context.js';
import { CommandLineError } from '../cli/errors.js';
import { argsAfter, byKeyword, byUniqueKeyword, type Groups, pairs } from '../cli/words.js';
import type { Operation } from './operations.js';

/** The arguments of `resource create` after the id and the agent. */
export interface Creation {
  readonly parameters: ReadonlyMap<string, string>;
  readonly meta: ReadonlyMap<string, string>;
  readonly operations: readonly Operation[];
  readonly group?: { readonly id: string; readonly after?: string | undefined; readonly before?: string | undefined };
  readonly clone?: { readonly id: string | undefined; readonly meta: ReadonlyMap<string, string> };
  readonly bundle?: string;
}

const CLONES = ['clone', 'promotable'] as const;
const FUTURE = 'Specify --future to switch to the future behavior.';

/**
 * Parse a primitive's arguments: `name=value… op … meta …`.
 * @param more its `op` and `meta` arguments that followed `clone` or `bundle`
 */
export function parsePrimitive(words: readonly string[], more: readonly Groups[] = []): Creation {
  const own = byKeyword(words, ['op', 'meta']);
  const all = [own, ...more];
  return {
    parameters: pairs(argsAfter(own, '')),
    meta: pairs(all.flatMap((groups) => argsAfter(groups, 'meta'))),
    operations: parseOperations(all.flatMap((groups) => groups.get('op') ?? [])),
  };
}

/** @param groups the arguments after each `op`, which may hold several operations */
export function parseOperations(groups: readonly (readonly string[])[]): Operation[] {
  const found: string[][] = [];
  const incomplete = () =>
    new CommandLineError("When using 'op' you must specify an operation name and at least one option");
  for (const group of groups) {
    if (group.length === 0) throw incomplete();
    if (group[0]?.includes('=')) {
      throw new CommandLineError("When using 'op' you must specify an operation name after 'op'");
    }
    for (const word of group) {
      if (word.includes('=')) found.at(-1)?.push(word);
      else found.push([`name=${word}`]);
    }
  }
  if (found.some((operation) => operation.length < 2)) throw incomplete();
  return found.map((operation) => pairs(operation));
}

/** @throws CommandLineError for conflicting arguments */
export function parseCreation(words: readonly string[], context: PcsContext): Creation {
  const future = context.has('future');
  const top = future ? byUniqueKeyword(words, [...CLONES, 'bundle', 'group']) : byKeyword(words, [...CLONES, 'bundle']);
  const creation = future ? parseFutureSyntax(top) : parseDefaultSyntax(top, context);
  const { group, clone, bundle } = creation;
  if ([group, top.get('clone'), top.get('promotable'), bundle].filter((each) => each !== undefined).length > 1) {
    throw new CommandLineError(`you can specify only one of clone, promotable, bundle or ${future ? '' : '--'}group`);
  }
  if (group?.after && group.before) {
    const names = future ? "'before' and 'after'" : '--before and --after';
    throw new CommandLineError(`you cannot specify both ${names}`);
  }
  if (!clone || !top.has('promotable')) return creation;
  return { ...creation, clone: { ...clone, meta: withPromotable(clone.meta) } };
}

/**
 * The meta-attributes of a clone that the `promotable` keyword creates.
 * @throws CommandLineError
 */
export function withPromotable(meta: ReadonlyMap<string, string>): Map<string, string> {
  if (!meta.has('promotable')) return new Map([...meta, ['promotable', 'true']]);
  throw new CommandLineError('you cannot specify both promotable option and promotable keyword');
}

/** The syntax of --future: each keyword has its own options. */
function parseFutureSyntax(top: Groups): Creation {
  const primitive = parsePrimitive(argsAfter(top, ''));
  const rejectKeywords = (keyword: string, groups: Groups, kinds: readonly string[]): void => {
    for (const kind of kinds) {
      if (!groups.has(kind)) continue;
      const what = kind === 'op' ? 'op settings' : 'meta options';
      throw new CommandLineError(`${what} must be defined on the base resource, not the ${keyword}`);
    }
  };
  let creation = primitive;
  if (top.has('group')) {
    const groups = byKeyword(argsAfter(top, 'group'), ['before', 'after', 'op', 'meta']);
    rejectKeywords('group', groups, ['meta', 'op']);
    const [id, ...others] = argsAfter(groups, '');
    if (id === undefined || others.length > 0) {
      throw new CommandLineError("You have to specify exactly one group after 'group'");
    }
    const [after, before] = ['after', 'before'].map((where) => {
      if (groups.has(where) && argsAfter(groups, where).length !== 1) {
        throw new CommandLineError(`You have to specify exactly one resource after '${where}'`);
      }
      return argsAfter(groups, where)[0];
    });
    creation = { ...creation, group: { id, after, before } };
  }
  for (const keyword of CLONES) {
    if (!top.has(keyword)) continue;
    const groups = byKeyword(argsAfter(top, keyword), ['op', 'meta']);
    const { id, options } = cloneId(groups);
    if (options.length > 0) {
      throw new CommandLineError(
        `Specifying instance attributes for a ${keyword} is not supported. Use 'meta' after '${keyword}' if you want to specify meta attributes.`,
      );
    }
    rejectKeywords(keyword, groups, ['op']);
    creation = { ...creation, clone: { id, meta: pairs(argsAfter(groups, 'meta')) } };
  }
  if (!top.has('bundle')) return creation;
  const groups = byKeyword(argsAfter(top, 'bundle'), ['op', 'meta']);
  rejectKeywords('bundle', groups, ['meta', 'op']);
  return { ...creation, bundle: bundleId(groups) };
}

/** The default syntax: `op` and `meta` always apply to the primitive. */
function parseDefaultSyntax(top: Groups, context: PcsContext): Creation {
  const group = groupOption(context);
  const more: Groups[] = [];
  let clone: Creation['clone'];
  for (const keyword of CLONES) {
    if (!top.has(keyword)) continue;
    const groups = byKeyword(argsAfter(top, keyword), ['op', 'meta']);
    const { id, options } = cloneId(groups);
    if (options.length > 0) {
      context.reports.deprecation(
        `Configuring ${keyword} meta attributes without specifying the 'meta' keyword after the '${keyword}' keyword is deprecated and will be removed in a future release. ${FUTURE}`,
      );
    }
    if (groups.has('op')) {
      context.reports.deprecation(
        `Specifying 'op' after '${keyword}' now defines operations for the base resource. In a future release, this will be removed and operations will have to be specified before '${keyword}'. ${FUTURE}`,
      );
    }
    if (groups.has('meta')) {
      context.reports.deprecation(
        `Specifying 'meta' after '${keyword}' now defines meta attributes for the base resource. In a future release, this will define meta attributes for the ${keyword}. ${FUTURE}`,
      );
    }
    more.push(groups);
    clone = { id, meta: pairs(options) };
  }
  let bundle: string | undefined;
  if (top.has('bundle')) {
    const groups = byKeyword(argsAfter(top, 'bundle'), ['op', 'meta']);
    for (const [keyword, what, these] of [
      ['meta', 'meta options', 'meta options'],
      ['op', 'operations', 'operations'],
    ] as const) {
      if (!groups.has(keyword)) continue;
      context.reports.deprecation(
        `Specifying '${keyword}' after 'bundle' now defines ${what} for the base resource. In a future release, this will be removed and ${these} will have to be specified before 'bundle'. ${FUTURE}`,
      );
    }
    more.push(groups);
    bundle = bundleId(groups);
  }
  const primitive = parsePrimitive(argsAfter(top, ''), more);
  return { ...primitive, ...(group ? { group } : {}), ...(clone ? { clone } : {}), ...(bundle ? { bundle } : {}) };
}

function groupOption(context: PcsContext): Creation['group'] {
  const id = context.value('group');
  const after = context.value('after');
  const before = context.value('before');
  if (id === undefined) {
    for (const name of ['before', 'after'] as const) {
      if (context.has(name)) throw new CommandLineError(`you cannot use --${name} without --group`);
    }
    return undefined;
  }
  for (const [name, value] of Object.entries({ group: id, before, after })) {
    if (!value) continue;
    context.reports.deprecation(
      `Using '--${name}' is deprecated and will be replaced with '${name}' in a future release. ${FUTURE}`,
    );
  }
  return { id, after, before };
}

/** The first word after `clone` is its id, unless it is an option. */
function cloneId(groups: Groups): { readonly id: string | undefined; readonly options: string[] } {
  const [first, ...rest] = argsAfter(groups, '');
  return first === undefined || first.includes('=')
    ? { id: undefined, options: argsAfter(groups, '') }
    : { id: first, options: rest };
}

function bundleId(groups: Groups): string {
  const [id, ...others] = argsAfter(groups, '');
  if (id === undefined || others.length > 0) throw new CommandLineError('you have to specify exactly one bundle');
  return id;
}

/** The clone options that need an OCF agent. */
export const OCF_CLONE_OPTIONS: readonly string[] = ['globally-unique', 'promotable'];
