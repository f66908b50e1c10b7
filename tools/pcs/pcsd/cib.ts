import { CibError, fromSystemError, ignoreCode } from '../../../cib/result/error.js';
import { CIB_DIRECTORY } from '../../../cib/store/disk.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { queryCib } from '../../../lib/clients/cib/find.js';
import type { PcsContext } from '../cli/context.js';
import { placeOf } from '../system/settings.js';

/** The live CIB, or undefined if the cluster is not running on this host. */
export const liveCib = (context: PcsContext): Promise<Element | undefined> =>
  context.cib().then(queryCib).catch(ignoreCode('ENOTCONN'));

/** The local host's live CIB, or its CIB on disk if the cluster is stopped. pcsd does not serve other hosts' CIBs. */
export async function localCib(context: PcsContext): Promise<Element | undefined> {
  const live = await liveCib(context);
  if (live) return live;
  const { readStoredCib } = await import('../../../lib/store/stored.js');
  const directory = placeOf(context.env, 'cib_dir', CIB_DIRECTORY);
  try {
    return parseXml(await readStoredCib(directory));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error instanceof CibError ? error : fromSystemError(error, directory);
  }
}
