import { CibError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import { takeSteps } from '../../hosts/driver.js';
import { everywhere, onEach } from '../../hosts/fanout.js';
import type { Setup } from '../../hosts/setup.js';
import { MARK, PAUSE, putInCharge, REJOIN_TIMEOUT_MS, withoutRestarted } from './charge.js';
import { featureSetOf, replaceDaemons } from './daemons.js';
import { begin, cibAtHand, cibOnDisk, end, MAINTENANCE, type MigrationRecord, recordIn } from './record.js';
import { restartPcsd } from './service.js';
import { type ClusterState, memberNames, type Stack, StackTools, transientAttributes } from './stack.js';
import { standing } from './status.js';

/**
 * Another stack takes over a running cluster, and its services go on meanwhile: the cluster lets them
 * be (maintenance-mode), the daemons of all nodes are replaced, the new ones find what runs, and watch
 * over it again. Before the cluster may act, it is asked what it would do.
 *
 * Wherever this is interrupted, it can be done again, or the other way round: the CIB has a record of
 * how things were.
 */

/**
 * @throws CibError if it stops halfway: then the services run on, and the cluster leaves them alone, if the former
 *   daemons could not be put in charge again; `EHOSTDOWN` if it is done, but without some nodes
 */
export async function migrate(setup: Setup, from: Stack, to: Stack): Promise<void> {
  const [old, next] = [new StackTools(setup, from), new StackTools(setup, to)];
  try {
    await replace(setup, old, next);
  } catch (error) {
    expected(error);
    const cib = await cibAtHand(setup, [next, old]);
    const lines = cib && recordIn(cib) ? await standing(setup, [to, from]) : [];
    throw new CibError(error.code, error.message, error.place, [...error.details, ...lines]);
  }
}

async function replace(setup: Setup, old: StackTools, next: StackTools): Promise<void> {
  const to = next.stack;
  const cib = await cibAtHand(setup, [next, old]);
  const begun = cib && recordIn(cib);
  if (begun?.isUpgrade) throw new CibError('EBUSY', "An upgrade is unfinished; see 'crm cluster upgrade --status'");
  if (begun) setup.note('Resuming an interrupted migration');
  else if (await next.state()) throw new CibError('EALREADY', `${to.name} is already running`);
  const state = await checked(setup, old, next).catch((error) => {
    expected(error);
    if (begun && ['ENOTCONN', 'EHOSTDOWN'].includes(error.code)) return undefined;
    throw error;
  });
  const nodes = state?.nodes.map(({ name }) => name) ?? (cib ? memberNames(cib) : []);
  let record = begun ?? { maintenance: (await old.property(MAINTENANCE)) ?? null, services: [], attributes: [] };
  let gone: readonly string[] = [];
  const restartPcsds = () => onEach(nodes, (node) => restartPcsd(setup, node));
  /** The former daemons run everywhere: they are in charge again if they can be. */
  const goBack = async (error: unknown, back: () => Promise<unknown>): Promise<never> => {
    expected(error);
    await back().catch(expected);
    throw error;
  };
  await takeSteps(setup, [
    {
      name: 'maintenance',
      async run() {
        if (!state) return;
        setup.note(`Entering maintenance mode (${MAINTENANCE}). If interrupted, run the command again`);
        const written = writeDown(setup, old, state, record);
        // Nothing has been replaced yet: if a node was lost, the cluster has to act at once
        record = await (begun ? written : written.catch((error) => goBack(error, () => end(old, record))));
      },
    },
    {
      name: 'daemons',
      async run() {
        const replaced = replaceDaemons(setup, nodes, old, next);
        gone = await replaced.catch((error) =>
          goBack(error, () => putInCharge(setup, old, nodes, record).finally(restartPcsds)),
        );
      },
    },
    {
      name: 'services',
      async run() {
        const { lost, services } = await putInCharge(setup, next, nodes, record, gone).finally(restartPcsds);
        setup.note(`${to.name} runs the cluster; ${services} resources kept running`);
        if (lost.length > 0) throw new CibError('EHOSTDOWN', `${to.name} runs the cluster without ${lost.join(', ')}`);
      },
    },
  ]);
}

/** @throws what is no expected failure */
function expected(error: unknown): asserts error is CibError {
  if (!(error instanceof CibError)) throw error;
}

/** See that it can be done before anything is changed. */
async function checked(setup: Setup, old: StackTools, next: StackTools): Promise<ClusterState> {
  const state = await old.state();
  if (!state) throw new CibError('ENOTCONN', `${old.stack.name} (${old.stack.folder}) is not running on this node`);
  const far = state.nodes.filter(({ remote }) => remote).map(({ name }) => name);
  if (far.length > 0) throw new CibError('ENOTSUP', `remote nodes cannot be migrated online: ${far.join(', ')}`);
  const away = state.nodes.filter(({ online }) => !online).map(({ name }) => name);
  if (away.length > 0)
    throw new CibError('EHOSTDOWN', `all nodes must be online, and these are not: ${away.join(', ')}`);
  const [launcher] = next.command('pacemakerd');
  await everywhere(
    state.nodes.map(({ name }) => name),
    async (node) => {
      if ((await setup.runner.run(node, ['test', '-x', launcher as string])).status !== 0)
        throw new CibError('ENOENT', `${launcher} not found: install ${next.stack.name} on that node first`);
    },
  );
  await checkConfiguration(setup, old, next);
  return state;
}

/** @throws CibError if the next stack cannot schedule the CIB that it will be given, which has its own feature set */
async function checkConfiguration(setup: Setup, old: StackTools, next: StackTools): Promise<void> {
  const cib = parseXml(await old.must('cibadmin', '--query'));
  cib.set('crm_feature_set', await featureSetOf(setup, undefined, next));
  const simulate = next.command('crm_simulate', '--xml-pipe', '--run');
  const { status, stderr } = await setup.runner.run(undefined, simulate, serializePretty(cib));
  if (status === 0) return;
  const message = `${next.stack.name} rejects this configuration (schema ${cib.get('validate-with')})`;
  throw new CibError('ENOTSUP', message, {}, stderr.split('\n').filter(Boolean));
}

async function writeDown(
  setup: Setup,
  old: StackTools,
  state: ClusterState,
  before: MigrationRecord,
): Promise<MigrationRecord> {
  const record = await enterMaintenance(setup, old, state, before);
  await everywhere(
    state.nodes.map(({ name }) => name),
    (node) => waitForDisk(setup, node),
  );
  return record;
}

/**
 * Puts the cluster in maintenance mode, and records what runs. What an earlier attempt has recorded for a node stays:
 * the daemons of a failed attempt may not see all that runs there.
 */
export async function enterMaintenance(
  setup: Setup,
  old: StackTools,
  { nodes, services }: ClusterState,
  before: MigrationRecord,
): Promise<MigrationRecord> {
  const { attributes: earlier, services: recorded } = await withoutRestarted(setup, before, []);
  const withRecorded = (seen: ClusterState['services']) => [
    ...recorded,
    ...seen
      .filter(({ node }) => !recorded.some((service) => service.node === node))
      .map(({ node, text }) => ({ node, text })),
  ];
  await begin(old, { ...before, services: withRecorded(services), attributes: earlier });
  await old.settled();
  const now = transientAttributes(await old.cib());
  // Daemons that were replaced and taken back have lost theirs
  const lost = earlier.filter(({ node, name }) => !now.some((each) => each.node === node && each.name === name));
  const settled = (await old.state())?.services ?? services;
  const record = { ...before, services: withRecorded(settled), attributes: [...now, ...lost] };
  await begin(old, record);
  await everywhere(
    nodes.map(({ name }) => name),
    (node) => setup.runner.write(node, MARK, ''),
  );
  return record;
}

/**
 * The next daemons begin with the CIB that the old ones have left on disk. If a node loses its power now, that has
 * to know of the maintenance already, or they would start services that run elsewhere.
 */
async function waitForDisk(setup: Setup, node: string): Promise<void> {
  const { context } = setup;
  for (const deadline = context.now().getTime() + REJOIN_TIMEOUT_MS; ; await context.sleep(PAUSE)) {
    const cib = await cibOnDisk(setup, node);
    if (cib && recordIn(cib)) return;
    if (context.now().getTime() >= deadline) throw new CibError('ETIME', 'the CIB has not been written to disk');
  }
}
