//! Recognizes the templates whose output can vary from run to run.

use cpcap_base::source::rendering::Volatility;

use crate::landscapes::files::content::is_documentation;
use crate::landscapes::rendering::render::{RenderJob, Renderer};
use crate::repository::FileTree;

/// The prefixes of the Helm functions whose result is random.
const RANDOM_FUNCTIONS: [&str; 10] = [
    "rand",
    "uuidv4",
    "genCA",
    "genPrivateKey",
    "genSelfSignedCert",
    "genSignedCert",
    "htpasswd",
    "bcrypt",
    "encryptAES",
    "shuffle",
];

/// Returns whether a chart calls a function whose result varies. A second render shows which fields do.
pub(crate) fn find_volatility(job: &RenderJob, tree: &FileTree) -> Volatility {
    let inputs = job.inputs.iter().filter(|_| job.renderer == Renderer::Helm);
    inputs.map(|input| read_volatility(tree, &input.path)).max().unwrap_or_default()
}

fn read_volatility(tree: &FileTree, path: &str) -> Volatility {
    // An archive is not searched. Treating it as random costs one more render.
    if path.ends_with(".tgz") {
        return Volatility::Random;
    } else if is_documentation(path) {
        return Volatility::None;
    }
    let mut volatility = Volatility::None;
    for rest in tree.read_lossy(path).split("{{").skip(1) {
        let action = rest.split("}}").next().unwrap_or_default();
        for word in action.split(|letter: char| !letter.is_alphanumeric() && letter != '.') {
            if word == "now" {
                return Volatility::Clock;
            } else if RANDOM_FUNCTIONS.iter().any(|name| word.starts_with(name)) {
                volatility = Volatility::Random;
            }
        }
    }
    volatility
}
