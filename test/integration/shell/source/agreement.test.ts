/** `check` against `apply` on configurations with random mistakes. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { fc } from '../../../harness/property.js';
import { scaled } from '../../../harness/scale.js';
import { withAgent } from '../../../shell/source/fixtures.js';

const VALID = `node 1: n1 attributes rack=1
rsc_template t Web op monitor interval=10s
primitive a Web params port=1 op start timeout=30s meta $id=m priority=2
primitive b @t params port=2 meta $id-ref=m
primitive c Web op monitor interval=5s on-fail=block meta target-role=Started
primitive d Web
monitor d 20s
group g a b
clone cl c meta clone-max=2
tag both g d
location l g 100: n1
location lr d rule -inf: rack eq 1
colocation co inf: d cl
order o1 Mandatory: g cl
order o2 Mandatory: cl d
role r read ref:d
acl_target u r
alert al /bin/true to /tmp/log
rsc_defaults resource-stickiness=1
property stonith-enabled=false no-quorum-policy=stop`
  .split('\n')
  .map((line) => line.split(' '));
const WORDS = [...new Set(VALID.flat()), '"', 'x=y', '1x', '(', 'interval=0', 'port=1', 'on-fail=x'];

type Mutation = (lines: string[][], line: string[], at: number, word: string) => unknown;
const MUTATIONS: readonly Mutation[] = [
  (lines, line) => lines.splice(lines.indexOf(line), 1),
  (lines, line) => lines.push([...line]),
  (_, line, at) => line.splice(at, 1),
  (_, line, at, word) => line.splice(at, 1, word),
  (_, line, at, word) => line.splice(at + 1, 0, word),
  (_, line, at) => line.splice(at, 1, line[at]?.slice(0, -1) ?? ''),
  (_, line) => line.push(...line.splice(-2).reverse()),
];
const mutation = fc.tuple(
  fc.constantFrom(...MUTATIONS),
  fc.noBias(fc.nat(999)),
  fc.noBias(fc.nat(999)),
  fc.constantFrom(...WORDS),
);

function mutated(mutations: readonly (readonly [Mutation, number, number, string])[]): string[][] {
  const lines = VALID.map((line) => [...line]);
  for (const [mutate, which, at, word] of mutations) {
    const line = lines[which % lines.length] as string[];
    mutate(lines, line, at % Math.max(1, line.length), word);
  }
  return lines;
}

const textOf = (lines: readonly string[][]): string => lines.map((line) => line.join(' ')).join('\n');

/** The messages of `apply`, without their places and its summaries. */
const messagesOf = ({
  messages = [],
  status,
}: {
  messages?: { text: string }[];
  status: { errors?: string[] };
}): string[] =>
  [...messages.map(({ text }) => text), ...(status.errors ?? [])]
    .filter(
      (text) =>
        !/Do you still want|verification failed|nothing was changed|^configure.apply: Update does not conform/.test(
          text,
        ),
    )
    .map((text) => text.replace(/^(?:configure.apply: )?(?:\S+\.crm(?::\d+)*: )?/, ''));

t.test('check fails exactly if apply is refused, and reports each of its messages', async (t) => {
  const directory = t.testdir();
  const file = join(directory, 'a.crm');
  const counts = { accepted: 0, refused: 0 };
  const property = fc.asyncProperty(fc.array(mutation, { maxLength: 3 }), async (mutations) => {
    const lines = mutated(mutations);
    const text = textOf(lines);
    writeFileSync(file, text);
    const { run, output } = withAgent(directory, { options: { format: 'json' } });
    const isValid = await run(`check ${file}`);
    const found: { message: string }[] = JSON.parse(output()).result;
    const isApplied = await run(`configure apply ${file}`);
    const messages = messagesOf(JSON.parse(output()));
    // Unknown agents are no errors, and nodes need not be declared.
    fc.pre(!messages.some((each) => /no such resource agent/.test(each)) && /^node /m.test(text));
    counts[isApplied ? 'accepted' : 'refused']++;
    // `apply` also reports the references to an object that it has refused.
    const isFollowUp = (message: string): boolean => {
      const name = /(?:references a resource|missing object|monitor: primitive) (\S+)/.exec(message)?.[1];
      return name !== undefined && lines.some(([keyword, id]) => keyword !== 'monitor' && id === name);
    };
    const missing = messages.filter(
      (each) => !isFollowUp(each) && !found.some(({ message }) => message.startsWith(each)),
    );
    if (isValid !== isApplied || missing.length > 0)
      throw new Error(JSON.stringify({ isValid, isApplied, missing, found, text }, null, 1));
  });
  await fc.assert(property, { numRuns: scaled(100) });
  t.ok(counts.accepted > 10 && counts.refused > 10, JSON.stringify(counts));
});

t.test('over an earlier version, apply refuses what check rejects, and can repeat what it accepts', async (t) => {
  const directory = t.testdir({ 'a.crm': textOf(VALID) });
  const file = join(directory, 'a.crm');
  const first = withAgent(directory);
  t.ok(await first.run(`configure apply ${file}`), first.output());
  const cib = first.saved();
  const agrees = async (lines: readonly string[][]): Promise<void> => {
    writeFileSync(file, textOf(lines));
    const { run, output } = withAgent(directory, { cib });
    await run(`check ${file}`);
    // A set keeps its id when its statement stops naming it, so that reference stays intact.
    const isValid = !/error: (?!primitive b refers to 'm')/.test(output());
    if (!(await run(`configure apply ${file}`))) return;
    if (!isValid || !(await run(`configure apply ${file}`))) throw new Error(`${textOf(lines)}\n${output()}`);
  };
  for (const omitted of VALID) await agrees(VALID.filter((line) => line !== omitted));
  const property = fc.asyncProperty(fc.array(mutation, { minLength: 1, maxLength: 2 }), (each) =>
    agrees(mutated(each)),
  );
  await fc.assert(property, { numRuns: scaled(100) });
});
