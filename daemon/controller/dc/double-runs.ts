import { DOUBLE_RUN, type DoubleRun } from '../../../cib/document/double-runs.js';
import { noticeTime } from '../../../cib/document/notices.js';
import type { Request } from '../../../cib/operations/request.js';
import { Element } from '../../../cib/xml/element.js';

/**
 * A resource has one record, of its latest double run.
 * @param time seconds since 1970
 */
export const recordDoubleRuns = (runs: readonly DoubleRun[], time: number): Request[] =>
  runs.map((run) => ({
    operation: 'modify',
    section: 'status',
    input: new Element(DOUBLE_RUN, { id: run.resource, ...run, time: noticeTime(1000 * time) }),
    options: { canCreate: true },
  }));
