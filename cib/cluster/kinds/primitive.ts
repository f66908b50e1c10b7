import { configError, configWarning } from '../log.js';
import { agentCapabilities } from '../model/agent.js';
import { topResource, within } from '../model/relations.js';
import type { Clone, Primitive, Resource } from '../model/resource.js';
import { BlankResource } from '../resource-base.js';
import type { KindReader } from './kind.js';

class PrimitiveResource extends BlankResource implements Primitive {
  readonly kind = 'primitive';
  readonly agent: Primitive['agent'] = {
    class: this.xml.get('class') ?? 'unknown',
    provider: this.xml.get('provider'),
    type: this.xml.get('type') ?? 'unknown',
  };
}

export const primitiveReader: KindReader<Primitive> = {
  create: (fields) => new PrimitiveResource(fields),

  unpack(primitive) {
    const standard = primitive.xml.get('class');
    const capabilities = agentCapabilities(standard);
    const top = topResource(primitive);
    if (!capabilities.unique && primitive.unique && top.kind === 'clone') makeAnonymous(top, primitive, standard);
    if (!capabilities.promotable && top.promotable) {
      const text = `Resource ${primitive.id} is of type ${standard} and therefore cannot be used as a promotable clone resource`;
      configError(primitive.cluster, 'native_unpack', text, { code: 'resource-ignored' });
      return false;
    }
    return true;
  },
};

/** Only some agent standards support globally unique clones. */
function makeAnonymous(clone: Clone, primitive: Primitive, standard: string | undefined): void {
  const { cluster } = clone;
  const text = `Ignoring globally-unique for ${clone.id} because ${standard} resources such as ${primitive.id} can be used only as anonymous clones`;
  configWarning(cluster, 'pe__force_anon', text, {
    code: 'setting-ignored',
    id: clone.xml.id,
    word: 'globally-unique',
  });
  clone.cloneNodeMax = 1;
  clone.cloneMax = Math.min(clone.cloneMax, cluster.nodes.length);
  for (const each of within(clone)) clearUnique(each);
  clearUnique(primitive);
}

function clearUnique(resource: Resource): void {
  resource.unique = false;
  resource.meta.set('globally-unique', 'false');
}
