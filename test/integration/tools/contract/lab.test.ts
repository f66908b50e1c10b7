import { join } from 'node:path';
import t from 'tap';
import { startLab } from '../../../harness/lab-shell.js';
import { CASES } from './cases.js';
import { runCases } from './stage.js';

const lab = await startLab(t, 3);
const sh = async (script: string) => (await lab.sh(script)).output;
await runCases(t, { sh, directory: lab.directory, ocfRoot: join(lab.env.METRONOME_LAB, 'ocf') }, CASES);
