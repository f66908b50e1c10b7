import { DOUBLE_RUN, type DoubleRun } from '../../../cib/document/double-runs.js';
import { noticeTime } from '../../../cib/document/notices.js';
import type { Request } from '../../../cib/operations/request.js';
import { Element } from '../../../cib/xml/element.js';

/**
 * A resource has one record, of its latest double run.
 * @param time seconds since 1970
 */
export const recordDoubleRun = (run: DoubleRun, time: number): Request => ({
  operation: 'modify',
  section: 'status',
  input: new Element(DOUBLE_RUN, { id: run.resource, ...run, time: noticeTime(1000 * time) }),
  options: { canCreate: true },
});
