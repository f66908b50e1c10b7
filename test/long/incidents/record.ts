import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { tar } from '../../../lib/history/report/files.js';
import { readText } from '../../../lib/os/fs/text.js';
import { repository } from '../../harness/repository.js';
import type { Stage } from './stage.js';

const EVIDENCE = /(?:^description\.txt|\/(?:events\.jsonl|cib\.xml|corosync\.conf)|\.bz2)$/;

/** Keeps the evidence of a run for `test/lib/history/incidents/`. Inputs are unpacked, so that they compress together. */
export async function recordReport(stage: Stage): Promise<void> {
  const directory = join(stage.directory, 'report');
  await stage.run(`crm report -f 1H -d ${directory}`);
  const files = new Map<string, Buffer>();
  for (const name of readdirSync(directory, { recursive: true, encoding: 'utf8' }).sort()) {
    if (!EVIDENCE.test(name)) continue;
    const path = join(directory, name);
    files.set(`lab/${name}`, name.endsWith('.bz2') ? Buffer.from(await readText(path)) : readFileSync(path));
  }
  const archive = join(repository(import.meta.dirname), 'test/golden/incidents/lab.tar.gz');
  writeFileSync(archive, gzipSync(await tar(files, Date.now()), { level: 9 }));
}
