/** All exercises on CIB files. `offline.test.ts` checks their effects, and `npm run compare-release` repeats their lines. */
import { CONF } from '../../shell/levels/cluster/nodes.js';
import { CIB } from '../docs/help/site.js';
import { EDITING } from './editing.js';
import type { FileExercises } from './exercise.js';
import { OFFLINE } from './offline.js';
import { PCS_CIB } from './pcs-cib.js';
import { RARE_INPUT } from './tools.js';

export const FILE_EXERCISES: readonly FileExercises[] = [
  { files: { 'cib.xml': CIB, 'corosync.conf': CONF, 'other.xml': CIB.replace('"old"', '"other"') }, tables: OFFLINE },
  EDITING,
  RARE_INPUT,
  ...PCS_CIB,
];
