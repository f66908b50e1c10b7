/** Each command that works with `--host` prints the same, and leaves the same CIB, as on the node. */
import type { Test } from 'tap';
import { FILES, MAY_FAIL, OWN_WRITES, READS, setup, WRITES } from './lines.js';

/** Runs a shell script in which `$CRM` is our crm for the cluster, and returns both its outputs. */
export type Side = (script: string) => Promise<string>;

export interface Sides {
  readonly onNode: Side;
  readonly remotely: Side;
  /** Such as `ocf:metronome`. */
  readonly agents: string;
}

const MAX_REPORTED = 8;
const LEVELS = ['configure', 'cibstatus'];

/** Shows the CIB after each command outside a level. */
function showingCib(script: string): string {
  let isInLevel = false;
  const lines = script.split('\n').map((line) => {
    isInLevel = LEVELS.includes(line) || (isInLevel && line !== 'up');
    return isInLevel || line === '' ? line : `${line}\nconfigure show xml`;
  });
  return lines.join('\n');
}

/** What two runs on the same cluster differ in. */
const steady = (output: string): string =>
  output
    .replace(/(Last updated: \w+ \w+ +\d+) \S+/g, '$1')
    .replace(/\(\d+(?:\.\d+)? ?(?:s|min|h)(?: \d+ ?s)?\)|\d+ ?(?:s|min) ago/g, 'AGE')
    .replace(/\/\S*\/(?=shadow\.)/g, '');

const timeless = (output: string): string =>
  steady(output)
    .replace(/\bmore\d/g, 'more')
    .replace(/Plan id: \w+/g, 'Plan id')
    .replace(/\b0\.\d+\.\d+\b/g, 'REVISION')
    .replace(/(?<=name="last-lrm-refresh" value=")\d+/g, 'TIME')
    .replace(/ (?:epoch|num_updates|cib-last-written)="[^"]*"/g, '')
    .replace(/\d\d:\d\d(?::\d\d)?|\b\d+(?:\.\d+)? ?m?s\b(?!")/g, 'TIME');

/** By line of the script, which `-R` prints. */
const parts = (output: string): string[] => output.split(/^(?=\.INP: )/m);

async function compare(
  t: Test,
  sides: Sides,
  script: string,
  mask: (output: string) => string,
  reset = '',
): Promise<string> {
  const files = Object.entries({ ...FILES, script }).map(([name, text]) => `cat > ${name} <<'END'\n${text}END`);
  const run = [
    'cd "$(mktemp -d)"',
    ...files,
    'EDITOR=true $CRM -R -w --keep-going -f script; echo "status $?"; rm -r "$PWD"',
  ].join('\n');
  const outputs: string[] = [];
  for (const [at, side] of [sides.onNode, sides.remotely].entries()) {
    if (reset) await sides.onNode(reset);
    const epoch = Number(/ epoch="(\d+)"/.exec(await sides.onNode('cibadmin --query --no-children'))?.[1]);
    const own = run
      .replace('NEXT', `0.${epoch + 1}.0`)
      .replaceAll('AGENTS', sides.agents)
      .replaceAll('RUN', reset ? String(at) : '');
    outputs.push(mask(await side(own)));
  }
  const [expected = [], found = []] = outputs.map(parts);
  t.equal(found.length, expected.length, 'the same lines run');
  t.ok(expected.length >= script.trim().split('\n').length, 'all lines run');
  const isFailure = (part: string): boolean => /^ERROR/m.test(part) && !MAY_FAIL.test(part.replace('.INP: ', ''));
  t.same(expected.filter(isFailure), [], 'the lines succeed on the node');
  const different = expected.flatMap((part, at) => (part === found[at] ? [] : [[part, found[at]]]));
  // Once the CIBs differ, so do all later lines.
  for (const [wanted, actual] of different.slice(0, MAX_REPORTED)) t.equal(actual, wanted);
  t.equal(different.length, 0, 'the outputs are the same');
  return outputs[1] ?? '';
}

export async function setUp(t: Test, { remotely, agents }: Sides): Promise<void> {
  const statements = setup(new Date()).replaceAll('AGENTS', agents);
  const output = await remotely(`$CRM -w configure load update - <<'END'\n${statements}END\necho "status $?"`);
  t.match(output, /status 0\n$/);
}

export async function sameReads(t: Test, sides: Sides): Promise<void> {
  const output = await compare(t, sides, READS, steady);
  t.ok(output.includes('seasonal: Started on node1'), "the clock is the node's");
  t.ok(/typo: parameter "stat" is not known/.test(output), "the agents are the node's");
  t.ok(output.includes('ocf:workstation:Only: no such'));
}

export async function sameWrites(t: Test, sides: Sides, hasOwnDaemons: boolean): Promise<void> {
  const saved = await sides.onNode('cibadmin --query --scope configuration');
  const reset = `$CRM -w resource stop queue
    cibadmin --replace --force --scope configuration --xml-pipe <<'END'\n${saved}END\ncrm_resource --wait`;
  const output = await compare(t, sides, showingCib(WRITES + (hasOwnDaemons ? OWN_WRITES : '')), timeless, reset);
  t.ok(/description="a b(?:'|&apos;)c \$HOME"/.test(output), 'text stays text');
}
