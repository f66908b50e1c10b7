import { Cib } from '../../../cib/document/cib.js';
import { perform } from '../../../cib/operations/perform.js';
import type { Request } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import { checkXmlLimits } from '../../../cib/xml/limits.js';
import { parseDocument } from '../../../cib/xml/parse.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import { clusterNode } from '../../os/cluster-node.js';
import type { CibClient, Reply } from './client.js';
import { fileEnvironment } from './file-environment.js';

/**
 * Like a CIB file that is never saved.
 * @param user whose ACLs apply
 * @throws CibError if the text is no CIB
 */
export function memoryClient(text: string, program: string, user: string | undefined): CibClient {
  checkXmlLimits(text);
  const root = parseDocument(text);
  if (root.name !== 'cib') throw new CibError('EINVAL', `expected a CIB, not <${root.name}>`);
  if (!root.child('status')) root.append(new Element('status'));
  const cib = new Cib(root);
  const performOne = async (request: Request): Promise<Reply> => {
    const origin = user === undefined ? undefined : { client: program, user };
    const options = { ...request.options, noModificationTime: true };
    const environment = fileEnvironment(clusterNode.now(), [], undefined);
    const { output, version } = await perform(cib, { ...request, options, origin }, environment);
    return { output: output?.clone(), version };
  };
  // A change is in the tree while it is validated, so other requests must wait.
  let last: Promise<unknown> = Promise.resolve();
  const call: CibClient['call'] = (request) => {
    const reply = last.then(() => performOne(request));
    last = reply.catch(() => undefined);
    return reply;
  };
  return {
    backend: 'file',
    location: '',
    call,
    async queryText(request) {
      const { output } = await call(request);
      return output ? serializePretty(output) : '';
    },
    close: async () => {},
  };
}
