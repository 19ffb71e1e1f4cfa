//! Circumstances that must not make a fix edit a correct line.

#[derive(Clone, Copy, Debug)]
pub(super) enum Noise {
    None,
    /// Another profile has the same mistakes.
    CopiedProfile,
    /// More errors than the search for causes examines.
    FailingShoots,
    /// So many unknown fields that no trial runs at all.
    NoBudget,
    /// The profile is not linted.
    ProfileAsContext,
    /// Neither is the project.
    ProjectAsContext,
}

impl Noise {
    pub(super) const ALL: [Self; 6] = [
        Self::None,
        Self::CopiedProfile,
        Self::FailingShoots,
        Self::NoBudget,
        Self::ProfileAsContext,
        Self::ProjectAsContext,
    ];

    /// Returns the text of an additional file.
    pub(super) fn write(self, profile: &str, shoot: &str) -> String {
        match self {
            Self::None | Self::ProfileAsContext | Self::ProjectAsContext => String::new(),
            Self::CopiedProfile => profile.replacen("\n  name: ", "\n  name: copy-of-", 1),
            Self::FailingShoots => {
                let failing = shoot.replace("minimum: 1", "minimum: 9");
                let rename =
                    |index| failing.replacen("\n  name: ", &format!("\n  name: s{index}"), 1);
                Vec::from_iter((0..20).map(rename)).join("---\n")
            }
            Self::NoBudget => {
                let fields =
                    Vec::from_iter((0..501).map(|index| format!("q{index}: 1"))).join(", ");
                shoot.replacen("\n  name: ", "\n  name: x", 1) + &format!("status: {{{fields}}}\n")
            }
        }
    }

    pub(super) fn arguments(self) -> &'static [&'static str] {
        match self {
            Self::ProfileAsContext => &["project.yaml", "shoot.yaml", "--with", "profile.yaml"],
            Self::ProjectAsContext => {
                &["shoot.yaml", "--with", "project.yaml", "--with", "profile.yaml"]
            }
            _ => &[],
        }
    }
}
