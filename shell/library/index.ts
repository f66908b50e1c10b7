/** What `import … from 'metronome'` gives. Every name is a released interface. */
import type { Cluster, OpenOptions, VariableOptions } from './api.js';
import { checkOptions, documentOf, VARIABLE_OPTIONS, variablesOf } from './arguments.js';
import { asCommand, Calls } from './calls.js';
import { openCluster } from './cluster.js';
import type { Diagnostic } from './results.js';

export type {
  Answer,
  CallOptions,
  Cluster,
  CommitOptions,
  Finding,
  Message,
  OpenOptions,
  Remarks,
  ResultOf,
  RunOptions,
  Transaction,
  TransactionCommitOptions,
  Value,
  VariableOptions,
  Variables,
} from './api.js';
export type { Results } from './command-results.js';
export { type ErrorCode, MetronomeError } from './error.js';
export type { ClusterEvent, Diagnostic, Outcome, Plan, Rows } from './results.js';

/** Opens the live cluster, a shadow copy, a file or XML text. */
export const open = (options: OpenOptions = {}): Promise<Cluster> => openCluster(options);

const FILE_NAME = '<text>';

/** Checks a configuration in crm syntax without a cluster, as `crm check` does. Faults of the text are its result. */
export async function check(
  text: string,
  options: VariableOptions & {
    /** The path of a snapshot, which supplies the agents, the nodes and the schema. */
    readonly snapshot?: string;
  } = {},
): Promise<Diagnostic[]> {
  checkOptions(options, { ...VARIABLE_OPTIONS, snapshot: 'name' });
  const source = { file: FILE_NAME, text: documentOf(text), variables: variablesOf(options.vars) };
  const { checkSources } = await import('../source/check.js');
  const calls = new Calls({ ...process.env, ...(options.snapshot && { CIB_file: options.snapshot }) });
  const action = asCommand(async (session) => ({ value: await checkSources(session, [source]) }));
  return (await calls.run(action, { signal: options.signal })).result as Diagnostic[];
}

/** Lays out crm syntax as `crm fmt` does. */
export async function format(text: string): Promise<string> {
  const before = documentOf(text);
  const { formatText } = await import('../source/format.js');
  const { result } = await new Calls({ ...process.env }).run(
    asCommand((session) => {
      session.mask.add(before);
      return { value: formatText(before, FILE_NAME) };
    }),
  );
  return result as string;
}
