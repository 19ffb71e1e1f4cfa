use cpcap_base::message::Message;
use cpcap_base::model::path::FieldPath;
use cpcap_base::release::Behavior;

use crate::rules::{FindingBuilder, Reporter, ShootView};

rule! {
    name: "change/discarded-image-config",
    summary: "An older Gardener release discards a change to an image's `providerConfig`.",
    since: "0.1.0",
    origin: Change,
    severity: Warning,
    verdict: Mistake(NoEffect),
    role: Change,
    check: Shoot(check),
}

fn check(view: &ShootView<'_>, reporter: &mut Reporter<'_>) {
    if view.item.release().has(Behavior::ImageConfigUpdate) {
        return;
    }
    let pools = view.written.workers.iter().zip(view.judged.shoot.workers.iter());
    for (index, (written, stored)) in pools.enumerate() {
        if let Some(config) = written.image_config.as_deref()
            && stored
                .image_config
                .as_deref()
                .is_none_or(|stored| !config.whole.same_as(stored.whole))
        {
            let path = FieldPath::from("spec.provider.workers")
                .index(index)
                .join(&"machine.image.providerConfig".into());
            let message = Message::new(format!(
                "the API server discards this change: updating only `providerConfig` {}",
                Behavior::ImageConfigUpdate.requirement()
            ))
            .summarize("the API server discards the change to an image's `providerConfig`");
            reporter.report(
                FindingBuilder::new(config.at, path, message)
                    .help("change the image version in the same update"),
            );
        }
    }
}
