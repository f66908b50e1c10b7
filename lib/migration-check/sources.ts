/** Where the evidence of a migration check comes from: a running cluster, or a report. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { CibError, inFile } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { parseDocument } from '../../cib/xml/parse.js';
import { LruCache } from '../history/incidents/lru-cache.js';
import { openReport } from '../history/timeline/report.js';
import { nodeError, onEach } from '../hosts/fanout.js';
import type { Runner } from '../hosts/runner.js';
import { decodeContent, readText } from '../os/fs/text.js';
import { memberNames } from '../setup/migration/stack.js';
import { hostFindings, type MigrationFinding, unchecked } from './findings.js';

export interface SavedInput {
  /** `node1:pe-input-7.bz2` */
  readonly name: string;
  /** Milliseconds since 1970. */
  readonly written: number;
  /** @throws CibError */
  read(): Promise<string>;
}

export interface Source {
  readonly cib: Element;
  /** A report may mask secrets. */
  readonly isReport: boolean;
  readonly inputs: readonly SavedInput[];
  /** Findings about the hosts. */
  readonly findings: readonly MigrationFinding[];
}

const INPUT_DIRECTORY = '/var/lib/pacemaker/pengine';
const INPUT_NAME = /^pe-(?:input|warn|error)-\d+(?:\.bz2)?$/;
/** Each fetch is one ssh connection. */
const FILES_PER_FETCH = 50;
const PRINT_FILES = 'cd "$0" && for file; do echo "$file $(base64 -w0 "$file")"; done';

export async function clusterSource(runner: Runner, cib: Element): Promise<Source> {
  const results = await onEach(memberNames(cib), async (node) => ({
    inputs: await inputsOn(runner, node),
    findings: await hostFindings(runner, node),
  }));
  return {
    cib,
    isReport: false,
    inputs: results.flatMap((result) => (result.ok ? result.value.inputs : [])),
    findings: results.flatMap((result) =>
      result.ok
        ? result.value.findings
        : unchecked(`${nodeError(result.node, result.error)}; its programs and scheduler inputs were not checked`),
    ),
  };
}

async function inputsOn(runner: Runner, node: string): Promise<SavedInput[]> {
  const list = ['find', INPUT_DIRECTORY, '-maxdepth', '1', '-type', 'f', '-printf', '%f %T@\\n'];
  const files = (await pairsOf(runner, node, list))
    .filter(([file]) => INPUT_NAME.test(file))
    .map(([file, seconds]) => ({ file, written: 1000 * Number(seconds) }))
    .sort((a, b) => b.written - a.written);
  const fetched = new LruCache<number, Promise<Map<string, string>>>(2);
  const fetchFrom = async (first: number): Promise<Map<string, string>> => {
    const names = files.slice(first, first + FILES_PER_FETCH).map(({ file }) => file);
    return new Map(await pairsOf(runner, node, ['sh', '-c', PRINT_FILES, INPUT_DIRECTORY, ...names]));
  };
  return files.map(({ file, written }, at) => ({
    name: `${node}:${file}`,
    written,
    async read() {
      const first = at - (at % FILES_PER_FETCH);
      const content = (await fetched.get(first, () => fetchFrom(first))).get(file);
      if (!content) throw new CibError('EIO', 'the file is empty or cannot be read');
      return decodeContent(Buffer.from(content, 'base64'), file);
    },
  }));
}

/** The output of a command that prints two words a line. */
async function pairsOf(runner: Runner, node: string, command: readonly string[]): Promise<[string, string][]> {
  const { status, stdout, stderr } = await runner.run(node, command);
  if (status !== 0) throw new CibError('EIO', stderr.trim());
  return stdout.split('\n').map((line) => line.split(' ', 2) as [string, string]);
}

/** @throws CibError if the path is not a report, or the report has no CIB */
export function reportSource(path: string): Source {
  if (!existsSync(path)) throw new CibError('ENOENT', `Report '${path}' not found`);
  const { directory, nodes } = openReport(path);
  const cibs = nodes
    .map((node) => join(directory, node, 'cib.xml'))
    .filter((file) => statSync(file, { throwIfNoEntry: false })?.size)
    .map((file) => inFile(file, () => parseDocument(readFileSync(file, 'utf8'))));
  const versionOrder = (a: Element, b: Element): number =>
    ['admin_epoch', 'epoch', 'num_updates'].reduce(
      (order, name) => order || Number(a.get(name)) - Number(b.get(name)),
      0,
    );
  const cib = cibs.sort(versionOrder).at(-1);
  if (!cib) throw new CibError('ENXIO', `${path}: the report contains no cib.xml`);
  const inputs = nodes.flatMap((node) => {
    const saved = join(directory, node, 'pengine');
    return (existsSync(saved) ? readdirSync(saved) : [])
      .filter((file) => INPUT_NAME.test(file))
      .map((file) => ({
        name: `${node}:${file}`,
        written: statSync(join(saved, file)).mtimeMs,
        read: () => readText(join(saved, file)),
      }));
  });
  const findings = [
    unchecked("a report does not show which programs use Pacemaker's libraries: run the check on a node"),
  ];
  return { cib, isReport: true, inputs, findings };
}
