import { accessSync, constants, existsSync, statSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { Cib } from '../../../cib/document/cib.js';
import { pastedReportAdvice } from '../../../cib/document/pasted.js';
import { type OperationOutput, perform } from '../../../cib/operations/perform.js';
import type { Request } from '../../../cib/operations/request.js';
import { isChange } from '../../../cib/operations/table.js';
import { CibError, fromSystemError } from '../../../cib/result/error.js';
import { CIB_FILE, signatureOf } from '../../../cib/store/disk.js';
import type { UpgradeStep } from '../../../cib/upgrade/step.js';
import { Element } from '../../../cib/xml/element.js';
import { parseDocument } from '../../../cib/xml/parse.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import { assertWellFormed } from '../../../cib/xml/well-formed.js';
import { clusterNode } from '../../os/cluster-node.js';
import { withLock } from '../../os/fs/lock.js';
import { compressed, readText, STANDARD_INPUT } from '../../os/fs/text.js';
import { writeDurably } from '../../os/fs/write.js';
import type { InstalledScheduler } from './capabilities.js';
import type { CibClient, Log, Reply } from './client.js';
import { fileEnvironment, validateFile } from './file-environment.js';
import { markEdited } from './shadow.js';

interface Loaded {
  readonly cib: Cib;
  readonly text: string;
  /** Changes whenever the file is modified or replaced. */
  readonly stamp: string;
}

export interface FileClientOptions {
  /** The user whose ACLs apply; unrestricted if absent. */
  readonly user?: string | undefined;
  readonly program: string;
  readonly log?: Log | undefined;
  /** Open the file even if it fails schema validation, to inspect or repair it. */
  readonly unchecked?: boolean | undefined;
  readonly installedScheduler?: CibClient['installedScheduler'];
}

/** A CIB in a file. Each change locks the file, reloads it if needed, and replaces it atomically. */
export class FileClient implements CibClient {
  private loaded: Loaded;

  private constructor(
    readonly backend: 'file' | 'shadow',
    readonly location: string,
    private readonly options: FileClientOptions,
    loaded: Loaded,
  ) {
    this.loaded = loaded;
  }

  /** @throws CibError `ENXIO` if there is no such file, `schema_validation` if it holds no valid CIB */
  static async open(backend: 'file' | 'shadow', path: string, options: FileClientOptions): Promise<FileClient> {
    const client = new FileClient(backend, path, options, await read(path));
    if (!options.unchecked) await validateFile(client.loaded.cib, options.log);
    return client;
  }

  installedScheduler = async (): Promise<InstalledScheduler | undefined> => this.options.installedScheduler?.();

  async call(request: Request): Promise<Reply> {
    if (isChange(request.operation)) return this.change(request);
    await this.refresh();
    const { output, version } = await this.perform(request);
    return { output: output?.clone(), version };
  }

  async queryText(request: Request): Promise<string> {
    await this.refresh();
    const { output } = await this.perform(request);
    return output ? serializePretty(output) : '';
  }

  async close(): Promise<void> {}

  /** Other tools edit a file while a shell has it open. A pipe can be read only once. */
  private async refresh(): Promise<void> {
    if (stampOf(this.location) === this.loaded.stamp) return;
    if (this.backend === 'file' && !statSync(this.location, { throwIfNoEntry: false })?.isFile()) return;
    this.loaded = await read(this.location);
  }

  private async change(request: Request): Promise<Reply> {
    for (const { input } of [request, ...(request.requests ?? [])]) if (input) assertWellFormed(input);
    if (request.options?.dryRun) {
      // A plan needs no lock, and so works on a file that is read-only.
      await this.refresh();
      return { version: (await this.perform(request)).version };
    }
    if (this.backend === 'shadow') markEdited(this.location);
    try {
      return await withLock(this.location, async () => {
        if (stampOf(this.location) !== this.loaded.stamp) this.loaded = await read(this.location);
        const upgrade: UpgradeStep[] = [];
        const { version } = await this.perform(request, upgrade);
        await this.save();
        return { version, upgrade };
      });
    } catch (error) {
      throw fromSystemError(error);
    }
  }

  private perform(request: Request, upgrade: UpgradeStep[] = []): Promise<OperationOutput> {
    const { user, program } = this.options;
    const origin = user === undefined ? undefined : { client: program, user };
    const options = { ...request.options, noModificationTime: true };
    const environment = fileEnvironment(clusterNode.now(), upgrade, this.options.log);
    return perform(this.loaded.cib, { ...request, options, origin }, environment);
  }

  private async save(): Promise<void> {
    const { location } = this;
    const { cib, text: before } = this.loaded;
    const text = serializePretty(cib.root);
    if (text === before) return;
    try {
      // Replacing the file would need only write access to its directory.
      if (this.backend === 'file') accessSync(location, constants.W_OK);
      if (basename(location) === CIB_FILE) {
        const { isClusterFile, writeClusterFile, writeCopy } = await import('./cluster-file.js');
        if (isClusterFile(location)) writeClusterFile(location, cib.root, clusterNode.now());
        else writeCopy(location, text);
      } else writeDurably(location, await compressed(text, location));
    } catch (error) {
      this.loaded = await read(location);
      throw error;
    }
    this.loaded = { cib, text, stamp: stampOf(location) };
  }
}

function stampOf(path: string): string {
  if (path === STANDARD_INPUT) return path;
  const stat = statSync(path, { bigint: true, throwIfNoEntry: false });
  return stat ? `${stat.dev}.${stat.ino}.${stat.size}.${stat.mtimeNs}` : '';
}

async function read(path: string): Promise<Loaded> {
  const stamp = stampOf(path);
  if (stamp === '') throw new CibError('ENXIO', undefined, { file: path });
  let text = '';
  let root: Element;
  try {
    text = await currentText(path);
    root = parseDocument(text);
  } catch (error) {
    const advice = pastedReportAdvice(text);
    throw unreadable(path, advice ? new CibError('bad_xml', advice) : fromSystemError(error));
  }
  if (!root.child('status')) root.append(new Element('status'));
  return { cib: new Cib(root), text, stamp };
}

/** Pacemaker reports whatever is wrong with a file's content as a failed validation. */
function unreadable(path: string, { message, place }: CibError): CibError {
  const { located } = new CibError('bad_xml', message, { ...place, file: path });
  return new CibError('schema_validation', undefined, {}, [located]);
}

/** The `cib.xml` of a daemon's directory is read with its journal. */
async function currentText(path: string): Promise<string> {
  if (basename(path) !== CIB_FILE || !existsSync(signatureOf(path))) return readText(path);
  const { readStoredCib } = await import('../../store/stored.js');
  return readStoredCib(dirname(path));
}
