// What the `manifest.json` of a lab, a tool or an exercise set says, and what follows from its ID.
import { form } from './form.ts';

/** The ID that the manual teaches, as in `<dlq-lab lab="ID">` and `ID.html`. It need not be the folder's name. */
export type LabId = string;

/** Paths are relative to the manifest. */
export interface Manifest {
  id: LabId;
  /** An exercise set has completion codes, and so a `verifier` and a `storageKey`. */
  kind: 'lab' | 'exercises' | 'tool';
  /** The module that defines `<dlq-lab-ID>`. */
  element: string;
  /** The labs whose elements it shows, which load with it. */
  embeds?: LabId[];
  /** The file of `crates/bindings/modules` that it loads. */
  wasm: string;
  /** The module that exports `loadVerifier`. */
  verifier?: string;
  /** The same for Node.js, if the page's needs a worker. */
  headlessVerifier?: string;
  /** The folder of its `NN-NAME.json` files. The drills are generated, and have none. */
  exerciseFolder?: string;
  /** Where the browser keeps its completion codes. */
  storageKey?: string;
  /** It has its own SCORM package; `five-part` adds it to that package too. Another part would change existing grades, so add none. */
  scorm?: 'own' | 'five-part';
  /** Whether `dlq-lab.js`, `embed.html` and `dlq-lab.html` contain it. */
  isInSingleFile?: boolean;
}

/** Whether this build offers a lab. */
export const hasLab = (id: LabId): boolean => form?.labs.includes(id) ?? true;

/** The lab whose page shows this one: both sets of drills have one page. */
export const pageLab = (id: LabId): LabId => (id === 'incident-v2' ? 'incident' : id);

/** The file name of a lab's page on the site. */
export const pageFile = (id: LabId): string => `${id === 'lifecycle' ? 'index' : id === 'lesson' ? 'course' : pageLab(id)}.html`;
