/** The edited file of a stopped node meets a running cluster. */
import { plainEdit, WINNING_EDITS } from '../../cib-files.js';
import { editStoppedNode } from '../offline-edits.js';
import type { Scenario } from './steps.js';

export const OFFLINE_EDITS: Readonly<Record<string, Scenario>> = {
  ...Object.fromEntries(
    Object.entries(WINNING_EDITS).map(([name, edit]): [string, Scenario] => [
      `${name} revokes no ticket`,
      { features: { lossPolicy: 'fence' }, play: (run) => editStoppedNode(run, edit) },
    ]),
  ),
  'an offline edit and a start in standby both apply': {
    async play(run) {
      for (const { name } of run.site.nodelist) run.site.settings.set(name, { PCMK_node_start_state: 'standby' });
      await editStoppedNode(run, plainEdit);
    },
  },
};
