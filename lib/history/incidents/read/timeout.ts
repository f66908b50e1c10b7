import { parseSpan } from '../../../../cib/time/span.js';

const TIMEOUT = /(?:timed out after |timed out.* timeout=|did not complete within )((?:[\d.]+(?:ms|[dhms]))+)/i;

/**
 * How long an operation ran, in milliseconds, if Pacemaker's text says that it timed out; otherwise 0. Only the first
 * run of a recurring monitor has a logged start and an execution time.
 */
export const timeoutIn = (text: string): number => parseSpan(TIMEOUT.exec(text)?.[1] ?? '') ?? 0;
