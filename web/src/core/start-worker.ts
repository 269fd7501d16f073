// Starts a worker of this build.
import { trusted } from './trusted.ts';

/** A built worker is a classic script, which a page from a disk may start, too; the development server has modules only. */
export const startWorker = (url: string): Worker => new Worker(trusted(url), { type: import.meta.env.MODE === 'development' ? 'module' : 'classic' });
