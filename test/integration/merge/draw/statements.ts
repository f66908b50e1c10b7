/** Small changes to the text of a statement, as a user makes them in an editor. */
import type { Context } from './context.js';
import { access, xpathOf } from './others.js';

/** One match of the pattern is replaced. `$&` is the match, and `$1` its first group. */
type Rewrite = readonly [pattern: RegExp, replacement: (context: Context) => string];

const RESOURCE = /(?<= )[pgcm][a-z]\d?(?=[ :]|$)/g;
const nothing = (): string => '';

const VALUES: readonly Rewrite[] = [
  [/(?<==)\d(?= |$)/g, (c) => c.number()],
  [/(?<=timeout=)\w+/g, (c) => c.time()],
  [/ (?:one|two|priority|rack|site|batch-limit)=\d/g, nothing],
];

const RULES: readonly Rewrite[] = [
  [/ (?:or|and) /g, (c) => ` ${c.word('or and')} `],
  [/(?<= eq )\d/g, (c) => c.number()],
  [/\w+ eq \d (?:or|and) /g, nothing],
  [/\w+ eq \d (or|and) /g, (c) => `$&room eq ${c.number()} $1 `],
];

const PRIMITIVE: readonly Rewrite[] = [
  ...VALUES,
  ...RULES,
  [/:Dummy/g, (c) => c.word(':Other :Third')],
  [/ state=\w+/g, (c) => `$& three=${c.number()}`],
  [/(?= params )/g, (c) => ` params rule room eq ${c.number()} one=${c.number()}`],
  [/ params rule \S+ eq \w+(?: \w+=\d)+/g, nothing],
  [/ params \$id-ref=\w+/g, nothing],
  [/(?= op )|$/g, (c) => ` op ${c.word('stop promote')} interval=0 timeout=${c.time()}`],
  [/(?= op )|$/g, (c) => ` op monitor interval=${c.word('45s 60s')} timeout=${c.time()}`],
  [/ op \w+(?: \S+=\S+)+/g, nothing],
  [/interval=10s/g, () => 'interval=15s'],
];

const MEMBERS: readonly Rewrite[] = [
  [/ ([pg][a-z]\d?) ([pg][a-z]\d?)(?= |$)(?<!^group \w+ \w+)/g, () => ' $2 $1'],
  [/ p[a-z]\d?(?= |$)/g, nothing],
  [/ p[a-z]\d?(?= |$)/g, (c) => c.pick([`$& ${c.loose()}`, ` ${c.loose()}$&`])],
];

const CONSTRAINT: readonly Rewrite[] = [
  [RESOURCE, (c) => c.resource()],
  [/-?(?:inf|\d+):/g, (c) => c.word('100: 200: inf: -inf:')],
];

const SETS: readonly Rewrite[] = [
  ...MEMBERS,
  [/\( ([^)]*) \)/g, () => '[ $1 ]'],
  [/(?= [([] )/g, (c) => ` ( ${c.loose()} ${c.resource()} )`],
];

const PERMISSION = / (?:read|write|deny) \S+/g;
const permission = (c: Context): string => ` ${access(c)} ${c.pick([`xpath:${xpathOf(c)}`, `ref:${c.resource()}`])}`;

const ROLES: readonly Rewrite[] = [
  [/ r[a-z]\d?(?= |$)/g, (c) => c.pick(['', ` ${c.other('acl_role')}`])],
  [/$/g, (c) => ` ${c.other('acl_role')}`],
];

/** By the name of the target's element. */
const REWRITES: Readonly<Record<string, readonly Rewrite[]>> = {
  primitive: PRIMITIVE,
  template: PRIMITIVE,
  group: [...VALUES, ...MEMBERS],
  clone: VALUES,
  master: [[/notify=true/g, () => 'notify=false']],
  bundle: [
    [/image=\w+/g, (c) => `image=${c.word('two three')}`],
    [/(?= port-mapping )/g, (c) => ` port-mapping port=7${c.number()}`],
    [/(?<= port=)\d+/g, (c) => `8${c.number()}`],
    [/(?= storage-mapping )/g, (c) => ` storage-mapping source-dir=/new target-dir=/new${c.number()}`],
    [/options=r./g, (c) => `options=${c.word('ro rw')}`],
  ],
  node: VALUES,
  crm_config: VALUES,
  rsc_defaults: [...VALUES, [/2020/g, (c) => `202${c.number()}`]],
  op_defaults: VALUES,
  rsc_location: [...CONSTRAINT, ...RULES, [/n\d$/g, (c) => c.node()]],
  rsc_colocation: [...CONSTRAINT, ...SETS],
  rsc_order: [...CONSTRAINT, ...SETS, [/Mandatory|Optional/g, (c) => c.word('Mandatory Optional')]],
  rsc_ticket: [...CONSTRAINT, ...MEMBERS, [/site\d/g, (c) => `site${c.number()}`]],
  tag: MEMBERS,
  'fencing-topology': [
    [/(?<=n\d:)/g, (c) => ` ${c.device()}`],
    [/f[a-z]\d?\b/g, (c) => c.device()],
    [/ n\d:(?: f\S+)+/g, nothing],
  ],
  alert: [
    ...VALUES,
    [/(?= to )/g, (c) => ` to { "/to${c.word('3 4')}" }`],
    [/ to (?:\{[^}]*\}|\S+)/g, nothing],
    [/select \w+/g, (c) => `select ${c.word('fencing resources')}`],
  ],
  acl_role: [
    [PERMISSION, (c) => ` read xpath:${xpathOf(c)}$&`],
    [/ (?:read|deny) /g, () => ' write '],
    [PERMISSION, (c) => `${permission(c)}$&`],
    [PERMISSION, (c) => c.pick(['', `$&${permission(c)}`])],
    [/ (?:read|write|deny) /g, (c) => ` ${access(c)} `],
    [/(?<=ref:)\w+/g, (c) => c.resource()],
  ],
  acl_target: ROLES,
  acl_group: ROLES,
};

/** @param statement on one line */
export function rewritten(context: Context, statement: string): string {
  const fitting = (REWRITES[context.target.name] ?? []).filter(([pattern]) => statement.search(pattern) >= 0);
  const [pattern, replacement] = context.pick(fitting);
  const match = context.pick([...statement.matchAll(pattern)]);
  const text = replacement(context).replace(/\$([&\d])/g, (_, group) => match[group === '&' ? 0 : Number(group)] ?? '');
  return statement.slice(0, match.index) + text + statement.slice(match.index + match[0].length);
}
