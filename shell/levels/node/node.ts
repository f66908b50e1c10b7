import { level } from '../define.js';
import { ATTRIBUTE, STATUS_ATTR, UTILIZATION } from './attributes.js';
import { MAINTENANCE, READY } from './maintenance.js';
import { CLEARSTATE, DELETE, FENCE } from './remove.js';
import { SERVER, SHOW } from './show.js';
import { ONLINE, STANDBY } from './standby.js';

export const NODE = level({
  name: 'node',
  edits: true,
  summary: 'Node management: standby, maintenance, fencing, attributes',
  help: 'Shows and changes the state and attributes of nodes. Each change is committed at once.',
  entries: [
    SHOW,
    STANDBY,
    ONLINE,
    MAINTENANCE,
    READY,
    FENCE,
    CLEARSTATE,
    DELETE,
    ATTRIBUTE,
    UTILIZATION,
    STATUS_ATTR,
    SERVER,
  ],
});
