import { level } from '../define.js';
import { EVENTS, NODE_EVENTS, RESOURCE_EVENTS } from './events.js';
import { INCIDENTS, WHY } from './incidents.js';
import { DIFF, SHOW, WDIFF } from './inputs.js';
import { DETAIL, EXCLUDE, INFO, LATEST, LIMIT, LOG, REFRESH, SETNODES, SOURCE } from './logs.js';
import { SESSION } from './session.js';
import { GRAPH, PEINPUTS, TRANSITION, TRANSITIONS } from './transitions.js';

export const HISTORY = level({
  name: 'history',
  summary: 'Cluster history: logs, transitions and past configurations',
  help:
    'Reads the logs and the saved transitions of a report, and shows what happened to nodes and resources in a ' +
    'time range. For configuration changes, see `cib log`.',
  entries: [
    SOURCE,
    LIMIT,
    INFO,
    LATEST,
    REFRESH,
    SETNODES,
    INCIDENTS,
    WHY,
    EVENTS,
    RESOURCE_EVENTS,
    NODE_EVENTS,
    LOG,
    EXCLUDE,
    PEINPUTS,
    TRANSITIONS,
    TRANSITION,
    SHOW,
    DIFF,
    WDIFF,
    GRAPH,
    DETAIL,
    SESSION,
  ],
});
