import { level } from '../define.js';
import { CONFIGURE } from './configure.js';
import { DEVICE } from './device.js';
import { PURGE } from './purge.js';
import { STATUS } from './status.js';

export const SBD = level({
  name: 'sbd',
  summary: 'Disk-based and diskless SBD fencing',
  help: 'With SBD, a node self-fences when it receives a fencing message on a shared disk or its watchdog expires. Settings are written on all nodes and take effect at the next cluster restart, which --force performs.',
  entries: [CONFIGURE, DEVICE, PURGE, STATUS],
});
