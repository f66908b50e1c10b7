/** Collects the evidence in a report of ours, of crmsh or of Pacemaker's `crm_report`. */

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { tryOrUndefined } from '../../../../cib/result/error.js';
import { parseLocalTime } from '../../../../cib/time/wall-clock.js';
import { parseDocument as parseCorosync } from '../../../corosync/document.js';
import { detectionMs } from '../../../hosts/corosync/timing.js';
import type { FetchInputs } from '../../report/request.js';
import type { Report } from '../../timeline/report.js';
import { ReportInputs, readCib } from './inputs.js';
import { evidenceFrom, type ReportEvidence } from './sources.js';

const MAX_HISTORIES = 100;

export const readEvidence = async (report: Report, fetchInputs?: FetchInputs): Promise<ReportEvidence> =>
  evidenceFrom({
    events: report.events,
    logs: report.logs,
    collected: report.collected,
    current: await readCib(currentCibFile(report), parseLocalTime(report.created) || 0),
    detectionMs: readDetectionMs(report),
    maxHistories: MAX_HISTORIES,
    openInputs: (transitions, begin) => new ReportInputs(report, transitions, begin, fetchInputs),
  });

const firstFile = ({ directory, nodes }: Report, name: string): string | undefined =>
  [...nodes.map((node) => join(directory, node, name)), join(directory, name)].find((file) => existsSync(file));

/** Prefers the CIB of the DC or of a running node, because a stopped node's CIB is stale. */
function currentCibFile(report: Report): string | undefined {
  const marked = firstFile(report, 'DC') ?? firstFile(report, 'RUNNING');
  const files = ['cib.xml.live', 'cib.xml'].flatMap((name) => [
    marked && join(dirname(marked), name),
    firstFile(report, name),
  ]);
  return files.find((file) => file !== undefined && existsSync(file));
}

function readDetectionMs(report: Report): number | undefined {
  const file = firstFile(report, 'corosync.conf');
  if (file === undefined) return undefined;
  return tryOrUndefined(() => detectionMs(parseCorosync(readFileSync(file, 'utf8'), file)));
}
