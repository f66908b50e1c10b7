import { translateLegacySetup } from '../cluster/older-setup.js';

/** Translates command lines of pcs 0.9 to 0.11 to the current syntax. Roles, rules and device lists are translated by their parsers. */

/** Maps a legacy command's arguments to a whole command line; undefined if they need no translation. */
type Translation = (rest: readonly string[]) => readonly string[] | undefined;

const renamedTo =
  (...path: readonly string[]): Translation =>
  (rest) => [...path, ...rest];

const isOption = (word: string): boolean => word.startsWith('-');
const isName = (word: string): boolean => !isOption(word) && !word.includes('=');

/** `resource master` took the clone's id first. */
const promotable: Translation = (rest) => {
  const [id, resource] = rest.filter(isName);
  const others = rest.filter((word) => !isName(word));
  return [
    'resource',
    'promotable',
    ...(resource === undefined ? (id ? [id, `${id}-master`] : ['']) : [resource, id ?? '']),
    ...others,
  ];
};

const failcountReset: Translation = ([id = '', node, ...others]) => [
  'resource',
  'cleanup',
  id,
  ...(node === undefined ? [] : [isName(node) ? `node=${node}` : node]),
  ...others,
];

const KEYWORDS: ReadonlyMap<string, string> = new Map([
  ['--clone', 'clone'],
  ['--master', 'promotable'],
  ['master', 'promotable'],
]);

/** `property set --node n1 a=b` */
const nodeProperty: Translation = (rest) => {
  const at = rest.findIndex((word) => /^--node(?:=|$)/.test(word));
  if (at < 0) return undefined;
  const attached = /^--node=(.*)$/.exec(rest[at] as string)?.[1];
  return ['node', 'attribute', attached ?? rest[at + 1] ?? '', ...rest.toSpliced(at, attached === undefined ? 2 : 1)];
};

const SCORE = /^[-+]?(?:\d+|infinity)$/i;

const ROLE = /^(?:stopped|started|promoted|unpromoted|master|slave)$/i;

/** Translates the legacy form `a b [score]`, which had no roles. Without a score, a role means an incomplete line. */
const insertWithKeyword: Translation = (rest) => {
  if (rest.includes('with')) return undefined;
  const nameIndexes = rest.flatMap((word, at) => (isName(word) && !SCORE.test(word) ? at : []));
  const hasScore = rest.some((word) => SCORE.test(word.replace(/^score=/, '')));
  return nameIndexes.length === 2 && (hasScore || !rest.some((word) => ROLE.test(word)))
    ? ['constraint', 'colocation', 'add', ...rest.toSpliced(nameIndexes[1] as number, 0, 'with')]
    : undefined;
};

/** The indexes of the names that are not the value of an option. */
const positionsOfNames = (words: readonly string[]): number[] =>
  words.flatMap((word, at) => (isName(word) && !/^--(?:group|before|after)$/.test(words[at - 1] ?? '') ? at : []));

const PRECEDES_ID = /^(?:(?:--)?(?:group|before|after)|bundle|clone|promotable)$/;

/** pcs 0.9 named the clone of `resource create db … master` db-master. */
const create: Translation = (rest) => {
  const [idAt = -1] = positionsOfNames(rest);
  const words = rest.flatMap((word, at) => {
    // With this option, the meta attributes were the clone's.
    if (word === 'meta' && rest[at - 1] === '--master') return [];
    const isId = at === idAt || (word === 'master' && PRECEDES_ID.test(rest[at - 1] ?? ''));
    const current = (!isId && KEYWORDS.get(word)) || word;
    const next = rest[at + 1] ?? '-';
    const hasId = isName(next) && next !== 'meta' && next !== 'op';
    return current === 'promotable' && current !== word && !hasId ? [current, `${rest[idAt]}-master`] : current;
  });
  return words.some((word, at) => word !== rest[at]) ? ['resource', 'create', ...words] : undefined;
};

/** pcs 0.10 moved by a constraint, which could have a lifetime; its `--autodelete` is now the default. */
const move: Translation = (rest) => {
  if (rest.includes('--autodelete')) return ['resource', 'move', ...rest.filter((word) => word !== '--autodelete')];
  return rest.some((word) => word.startsWith('lifetime=')) ? ['resource', 'move-with-constraint', ...rest] : undefined;
};

/** Only `resource create` can put a new device into a group. */
const createInGroup: Translation = (rest) => {
  if (!rest.some((word) => /^--group(?:=|$)/.test(word))) return undefined;
  const [, typeAt] = positionsOfNames(rest);
  return ['resource', 'create', ...rest.map((word, at) => (at === typeAt ? `stonith:${word}` : word))];
};

const disableSafely: Translation = (rest) =>
  rest.some((word) => /^--(?:safe|simulate|no-strict|brief)$/.test(word))
    ? ['resource', 'disable', ...rest]
    : undefined;

/** `property unset --node n1 a` */
const unsetNodeProperty: Translation = (rest) =>
  nodeProperty(rest)?.map((word, at) => (at > 2 && isName(word) ? `${word}=` : word));

/** `resource cleanup web --node n1` */
const withNodeArgument =
  (...path: readonly string[]): Translation =>
  (rest) => {
    const [, , node, ...others] = nodeProperty(rest) ?? [];
    return node ? [...path, ...others, `node=${node}`] : undefined;
  };

/** `resource failcount show web n1` */
const failcountShow: Translation = (rest) => {
  const [, at] = positionsOfNames(rest);
  return at === undefined ? undefined : ['resource', 'failcount', 'show', ...rest.with(at, `node=${rest[at]}`)];
};

/** `cluster verify -V FILE` */
const verify: Translation = (rest) => {
  const hasFile = rest.filter(isName).length === 1;
  const words = rest.flatMap((word) => (word === '-V' ? '--full' : hasFile && isName(word) ? ['-f', word] : word));
  return words.join() === rest.join() ? undefined : ['cluster', 'verify', ...words];
};

const TRANSLATIONS: Readonly<Record<string, Translation>> = {
  'acl target': renamedTo('acl', 'user'),
  'cluster quorum': renamedTo('quorum'),
  'cluster remote-node add': renamedTo('cluster', 'node', 'add-guest'),
  'cluster remote-node remove': renamedTo('cluster', 'node', 'remove-guest'),
  'cluster standby': renamedTo('node', 'standby'),
  'cluster unstandby': renamedTo('node', 'unstandby'),
  'cluster uidgid rm': renamedTo('cluster', 'uidgid', 'remove'),
  'cluster verify': verify,
  'constraint colocation add': insertWithKeyword,
  'pcsd clear-auth': renamedTo('pcsd', 'deauth'),
  'property set': nodeProperty,
  'property show': nodeProperty,
  'property unset': unsetNodeProperty,
  'resource cleanup': withNodeArgument('resource', 'cleanup'),
  'resource create': create,
  'resource failcount reset': failcountReset,
  'resource failcount show': failcountShow,
  'resource master': promotable,
  'resource move': move,
  'resource refresh': withNodeArgument('resource', 'refresh'),
  'resource show': (rest) => (rest.includes('--groups') ? ['resource', 'group', 'list'] : undefined),
  'status groups': renamedTo('resource', 'group', 'list'),
  'stonith cleanup': withNodeArgument('stonith', 'cleanup'),
  'stonith create': createInGroup,
  'stonith disable': disableSafely,
  'stonith refresh': withNodeArgument('stonith', 'refresh'),
};

/**
 * @param argv the arguments of `pcs`
 * @returns undefined if the line already has the current syntax
 */
export function translateLegacyLine(argv: readonly string[]): readonly string[] | undefined {
  const translated = translateCommand(argv);
  const words = translated ?? argv;
  const at = words.indexOf('--master');
  return at < 0 || words.slice(0, at).includes('--') ? translated : words.with(at, '--promoted');
}

function translateCommand(argv: readonly string[]): readonly string[] | undefined {
  const start = argv.findIndex((word, at) => !isOption(word) && argv[at - 1] !== '-f');
  if (start < 0) return undefined;
  const words = argv.slice(start);
  const file = words.includes('-f') ? words.splice(words.indexOf('-f'), 2) : [];
  if (file.length === 1) return undefined;
  for (const count of [3, 2]) {
    const name = words.slice(0, count).join(' ');
    const translated = Object.hasOwn(TRANSLATIONS, name) && TRANSLATIONS[name]?.(words.slice(count));
    if (translated) return [...argv.slice(0, start), ...file, ...translated];
  }
  return translateLegacySetup(argv);
}
