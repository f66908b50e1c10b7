import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readEvidence } from '../../lib/history/incidents/read/report.js';
import { openLive } from '../../lib/history/timeline/live.js';
import { Lab } from '../../lib/lab/lab.js';
import type { LiveContext, Logs } from '../../lib/live-test/context.js';
import { type ClusterFilter, portFilter } from '../../lib/live-test/filter.js';
import { powerOffsIn } from '../../lib/live-test/power-offs.js';
import { isLab } from '../../lib/os/lab.js';
import { setupFor } from '../levels/cluster/host-engine.js';
import { reportContext } from '../levels/history/context.js';
import { defaultReportOptions } from '../levels/history/state.js';
import type { Session } from '../session.js';

/** A server can take several minutes to boot. */
const DEFAULT_TIMEOUT_MS = 900_000;

/** Progress goes to standard error, since standard output may be TAP or JSON. */
export async function liveContext(session: Session, timeoutMs = DEFAULT_TIMEOUT_MS): Promise<LiveContext> {
  const setup = await setupFor(session, { quiet: false, yes: true, inLab: true });
  return {
    setup: { ...setup, note: (text) => session.console.err(`${text}\n`) },
    daemons: session.daemons('crm'),
    filter: isLab(session.env) ? labFilter(session) : portFilter(await session.runner(), session.env),
    sleep: (milliseconds, signal) => session.sleep(milliseconds, signal),
    timeoutMs,
    progress: session.console.progress,
    readLogs: (...request) => readLogs(session, ...request),
  };
}

/** A lab shares the firewall with the host and other labs, so it cuts its own network. */
function labFilter({ env, host: local }: Session): ClusterFilter {
  const lab = (): Lab => new Lab(env['METRONOME_LAB'] ?? '', env);
  return {
    check: async (host = local) => lab().check(host),
    cut: (host = local) => lab().cut([host]),
    heal: () => lab().heal(),
  };
}

/** Does not share the cache of `crm history`, which an operator may be using to watch the test. */
async function readLogs(session: Session, nodes: readonly string[], from: number, to: number): Promise<Logs> {
  const context = { ...(await reportContext(session)), say() {} };
  const directory = mkdtempSync(join(tmpdir(), 'crm-test-'));
  try {
    const defaults = async () => ({
      ...(await defaultReportOptions(session)),
      to,
      single: false,
      without: [],
    });
    const { report } = await openLive(context, directory, { nodes, from, defaults, only: 'logs' });
    const { evidence, clocks } = await readEvidence(report);
    const powerOffs = powerOffsIn(report.logs, clocks, report.collected);
    // A quiet node has logged nothing in so short a time.
    return { ...evidence, powerOffs, nodesWithoutLog: nodes.filter((node) => !report.nodes.includes(node)) };
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}
