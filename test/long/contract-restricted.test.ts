/** The contract of live commands for a user under ACLs, with slow agents. */
import { join } from 'node:path';
import t from 'tap';
import { startLab } from '../harness/lab-shell.js';
import { RESTRICTED_CASES } from '../integration/tools/contract/cases.js';
import { runCases } from '../integration/tools/contract/stage.js';

const lab = await startLab(t, 3);
const sh = async (script: string) => (await lab.sh(script)).output;
await runCases(t, { sh, directory: lab.directory, ocfRoot: join(lab.env.METRONOME_LAB, 'ocf') }, RESTRICTED_CASES);
