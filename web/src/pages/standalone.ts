// The single file with labs and lesson: its address says which of them is shown.
import './place.ts';
import './lesson.ts';
import { CrashLevelsEngine } from '../labs/crash-levels/crash-levels-client.ts';
import { LevelsEngine } from '../labs/levels/levels-client.ts';
import { overviewRenderer } from '../site/overview.ts';
import { inFile } from './addresses.ts';
import { begin } from './page.ts';

// The single file has these two exercise sets.
begin(inFile, overviewRenderer((set) => (set === 'levels' ? LevelsEngine.load() : CrashLevelsEngine.load())));
